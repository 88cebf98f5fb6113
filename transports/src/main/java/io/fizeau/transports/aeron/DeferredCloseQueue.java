package io.fizeau.transports.aeron;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.logbuffer.FragmentHandler;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A queue that defers releasing the Aeron resources of closed connections. The CLOSE marker is sent, and the
 * publication is closed, only after the sending thread has returned from its last send. The image is drained and its
 * messages are discarded, so that back pressure does not prevent the peer from detecting the close. If the peer keeps
 * sending, its image is rejected.
 *
 * <p>Used by the polling thread only.
 */
final class DeferredCloseQueue {
    private static final int DISCARD_FRAGMENT_LIMIT = 1024;
    private static final FragmentHandler DISCARDING_HANDLER = (buffer, offset, length, header) -> {};

    private final List<PendingClose> pendingCloses = new ArrayList<>();

    /** Adds the streams of a closed connection. Both arguments are null if the connection never opened. */
    void addConnection(final @Nullable AeronSender sender, final @Nullable Image image) {
        pendingCloses.add(new PendingClose(sender, null, image));
    }

    /** Adds the streams of a handshake that did not complete. */
    void add(final @Nullable ExclusivePublication publication, final @Nullable Image image) {
        pendingCloses.add(new PendingClose(null, publication, image));
    }

    void advance(final long nowNs, final long drainTimeoutNs) {
        for (int i = pendingCloses.size() - 1; i >= 0; i--) {
            if (pendingCloses.get(i).advance(nowNs, drainTimeoutNs)) {
                pendingCloses.remove(i);
            }
        }
    }

    /**
     * Waits for sends in progress and releases all resources. Called when the node closes, after it has closed its
     * connections.
     */
    void releaseAll() {
        PollCloseGuard.awaitExit(() -> pendingCloses.stream().noneMatch(PendingClose::isSending));
        pendingCloses.forEach(PendingClose::release);
        pendingCloses.clear();
    }

    /** The resources of one closed connection. */
    private static final class PendingClose {
        private final @Nullable AeronSender sender;
        private final @Nullable ExclusivePublication publication;
        private final @Nullable Image image;
        private final long closeTimeNs = System.nanoTime();
        private boolean isReleased;
        private boolean isRejected;

        PendingClose(
                final @Nullable AeronSender sender,
                final @Nullable ExclusivePublication publication,
                final @Nullable Image image) {
            this.sender = sender;
            this.publication = sender == null ? publication : sender.publication;
            this.image = image;
        }

        boolean isSending() {
            return sender != null && sender.isSending();
        }

        boolean advance(final long nowNs, final long drainTimeoutNs) {
            if (!isReleased && nowNs - closeTimeNs > PollCloseGuard.GRACE_PERIOD_NS && !isSending()) {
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
            final Image currentImage = image;
            if (currentImage == null || currentImage.isClosed() || currentImage.isEndOfStream()) {
                return true;
            }
            currentImage.poll(DISCARDING_HANDLER, DISCARD_FRAGMENT_LIMIT);
            if (!isRejected && nowNs - closeTimeNs > drainTimeoutNs) {
                isRejected = true;
                currentImage.reject("the connection is closed");
            }
            return false;
        }
    }
}
