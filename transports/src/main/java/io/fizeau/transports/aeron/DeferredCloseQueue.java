package io.fizeau.transports.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The deferred release of closed connections. The CLOSE marker is sent and the publication closed only after the
 * sending thread has left its last send. The image is drained and discarded, so that back pressure does not keep the
 * peer from noticing the close. A peer that keeps sending has its image rejected.
 *
 * <p>Used by the polling thread only.
 */
final class DeferredCloseQueue {
    private static final int DISCARD_LIMIT = 1024;
    private static final FragmentHandler DISCARD = (buffer, offset, length, header) -> {};

    private final List<PendingClose> pending = new ArrayList<>();

    /** Adds the streams of a closed connection, which are null if it never opened. */
    void addConnection(final @Nullable AeronSender outbound, final @Nullable Image image) {
        pending.add(new PendingClose(outbound, null, image));
    }

    /** Adds the streams of a handshake that did not complete. */
    void add(final @Nullable ExclusivePublication publication, final @Nullable Image image) {
        pending.add(new PendingClose(null, publication, image));
    }

    void advance(final long nowNs, final long drainTimeoutNs) {
        for (int i = pending.size() - 1; i >= 0; i--) {
            if (pending.get(i).advance(nowNs, drainTimeoutNs)) {
                pending.remove(i);
            }
        }
    }

    /** Waits for sends in progress and releases everything. Called when the node closes, after its connections. */
    void releaseAll() {
        PollCloseGuard.awaitExit(() -> pending.stream().noneMatch(PendingClose::isSending));
        pending.forEach(PendingClose::release);
        pending.clear();
    }

    /** The resources of one closed connection. */
    private static final class PendingClose {
        private final @Nullable AeronSender outbound;
        private final @Nullable ExclusivePublication publication;
        private final @Nullable Image image;
        private final long sinceNs = System.nanoTime();
        private boolean isReleased;
        private boolean isRejected;

        PendingClose(
                final @Nullable AeronSender outbound,
                final @Nullable ExclusivePublication publication,
                final @Nullable Image image) {
            this.outbound = outbound;
            this.publication = outbound == null ? publication : outbound.publication;
            this.image = image;
        }

        boolean isSending() {
            return outbound != null && outbound.isSending();
        }

        boolean advance(final long nowNs, final long drainTimeoutNs) {
            if (!isReleased && nowNs - sinceNs > PollCloseGuard.GRACE_NS && !isSending()) {
                release();
            }
            return drainImage(nowNs, drainTimeoutNs) && isReleased;
        }

        void release() {
            isReleased = true;
            if (publication != null && !publication.isClosed()) {
                // If the marker is back-pressured, the peer detects the close by the end of the stream.
                AeronHandshakeCodec.sendMarker(publication, AeronHandshakeCodec.CLOSE_MARKER);
                publication.close();
            }
        }

        private boolean drainImage(final long nowNs, final long drainTimeoutNs) {
            final Image remaining = image;
            if (remaining == null || remaining.isClosed() || remaining.isEndOfStream()) {
                return true;
            }
            remaining.poll(DISCARD, DISCARD_LIMIT);
            if (!isRejected && nowNs - sinceNs > drainTimeoutNs) {
                isRejected = true;
                remaining.reject("the connection is closed");
            }
            return false;
        }
    }
}
