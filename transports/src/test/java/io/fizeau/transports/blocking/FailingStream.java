package io.fizeau.transports.blocking;

import io.fizeau.core.address.HostPort;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import org.jspecify.annotations.Nullable;

/** A fake stream that throws an error at a chosen point, and otherwise returns EOF immediately. */
final class FailingStream implements BlockingStream {
    /** The operation that throws. */
    enum FailurePoint {
        BUFFER,
        CONNECT,
        ACCEPT,
        READ
    }

    private final @Nullable FailurePoint failurePoint;
    private final Error error;
    private volatile boolean isClosed;

    FailingStream(final @Nullable FailurePoint failurePoint, final Error error) {
        this.failurePoint = failurePoint;
        this.error = error;
    }

    boolean isClosed() {
        return isClosed;
    }

    private void failIfAt(final FailurePoint point) {
        if (point == failurePoint) {
            throw error;
        }
    }

    @Override
    public void connect() {
        failIfAt(FailurePoint.CONNECT);
    }

    @Override
    public void accept() {
        failIfAt(FailurePoint.ACCEPT);
    }

    @Override
    public int read(final ReceiveBuffer in) {
        failIfAt(FailurePoint.READ);
        return -1;
    }

    @Override
    public void write(final FrameWriter out) {}

    @Override
    public void shutdownOutput() {}

    @Override
    public void close() {
        isClosed = true;
    }

    @Override
    public HostPort remoteAddress() {
        return HostPort.loopback();
    }

    @Override
    public ReceiveBuffer newReceiveBuffer(final int capacityBytes) {
        failIfAt(FailurePoint.BUFFER);
        return ReceiveBuffer.onHeap(capacityBytes);
    }
}
