package io.fizeau.plugins.grpc;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One side of a bidirectional stream. It requests one message at a time, as gRPC's stubs do. A call is not thread-safe, so
 * sending and ending it share a lock.
 */
abstract class StreamConnection extends GrpcConnection {
    /** The call's threshold for {@code isReady}, which then means that all messages are written to the socket. */
    static final int READY_THRESHOLD_BYTES = 1;

    /** gRPC's default threshold for {@code isReady}. It limits the unwritten bytes, unless a batch is larger. */
    private static final int DEFAULT_READY_THRESHOLD_BYTES = 32 << 10;

    private static final int GRPC_PREFIX_BYTES = 5;

    private final Object callLock = new Object();
    private final UnsafeBuffer outbound = new UnsafeBuffer(0, 0); // guarded by callLock
    private final int maxUnwrittenBytes;
    private volatile boolean isOutputEnded; // written under callLock
    private int unwrittenBytes; // an upper bound; sending thread only
    private volatile SendStatus closeStatus = SendStatus.BACK_PRESSURED; // written by the event loop
    private volatile boolean isPaused; // set by the executor, cleared by the event loop
    private final AtomicBoolean isRequestDeferred = new AtomicBoolean();

    StreamConnection(
            final GrpcNode node,
            final Address remoteAddress,
            final ConnectionHandler handler,
            final boolean isAccepted) {
        super(node, remoteAddress, handler, isAccepted);
        this.maxUnwrittenBytes =
                Math.max(DEFAULT_READY_THRESHOLD_BYTES, node.settings().batchBytes());
    }

    abstract boolean isReady();

    /** Serialises a message at once, as every call does that has been ready. */
    abstract void sendMessage(DirectBuffer message);

    abstract void requestMessage();

    /** Ends this side of the stream after the messages that were sent. */
    abstract void endStream();

    final void onStreamMessage(final DirectBuffer message) {
        dispatchMessage(message.byteArray());
        if (isPaused) {
            isRequestDeferred.set(true);
            requestIfResumed();
        } else {
            requestMessage();
        }
    }

    /** Records the end of the call, and whether the peer has received all messages. */
    final void onCallEnded(final boolean isComplete) {
        synchronized (callLock) {
            closeStatus = isComplete && isOutputEnded ? SendStatus.ACCEPTED : SendStatus.CLOSED;
        }
    }

    final void endOutput() {
        synchronized (callLock) {
            if (!isOutputEnded) {
                isOutputEnded = true;
                endStream();
            }
        }
    }

    @Override
    protected final SendStatus writability() {
        if (hasEnded()) {
            return SendStatus.CLOSED;
        }
        if (isReady()) {
            unwrittenBytes = 0;
        }
        return unwrittenBytes < maxUnwrittenBytes ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    @Override
    protected final void append(final DirectBuffer buffer, final int offset, final int length) {
        synchronized (callLock) {
            if (!isOutputEnded) {
                outbound.wrap(buffer, offset, length);
                sendMessage(outbound);
            }
        }
        unwrittenBytes += GRPC_PREFIX_BYTES + length;
    }

    @Override
    protected final SendStatus flushStatus() {
        if (hasEnded()) {
            return SendStatus.CLOSED;
        }
        return isReady() ? SendStatus.ACCEPTED : SendStatus.BACK_PRESSURED;
    }

    private boolean hasEnded() {
        return isOutputEnded || closeStatus != SendStatus.BACK_PRESSURED;
    }

    @Override
    protected final SendStatus halfClose() {
        if (lifecycle.isOpen()) {
            endOutput();
        }
        final SendStatus status = closeStatus;
        return status == SendStatus.BACK_PRESSURED && lifecycle.isClosed() ? SendStatus.CLOSED : status;
    }

    @Override
    protected final void pauseReading() {
        isPaused = true;
    }

    @Override
    protected final void resumeReading() {
        isPaused = false;
        requestIfResumed();
    }

    private void requestIfResumed() {
        if (!isPaused && isRequestDeferred.compareAndSet(true, false)) {
            requestMessage();
        }
    }
}
