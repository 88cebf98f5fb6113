package io.fizeau.transports.framing;

import io.fizeau.core.connection.ConnectionLifecycle;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/** Decodes length-prefixed messages after an optional connection preface. Confined to the delivering thread. */
public final class FrameReader implements MessageReader {
    private static final byte[] NO_PREFACE = {};

    private final Connection connection;
    private final ConnectionHandler handler;
    private final ConnectionLifecycle lifecycle;
    private final int maxMessageBytes;
    private final byte[] expectedPreface;
    private boolean isAwaitingPreface;
    private ReadResult lastResult = ReadResult.INCOMPLETE;

    /**
     * Creates a reader that expects no preface.
     *
     * @param connection the connection passed to the handler.
     * @param handler receives the messages.
     * @param lifecycle the connection's lifecycle.
     * @param maxMessageBytes the maximum valid message length.
     */
    public FrameReader(
            final Connection connection,
            final ConnectionHandler handler,
            final ConnectionLifecycle lifecycle,
            final int maxMessageBytes) {
        this(connection, handler, lifecycle, maxMessageBytes, NO_PREFACE);
    }

    /** Creates a reader that first expects the given preface, or none if it is empty. */
    FrameReader(
            final Connection connection,
            final ConnectionHandler handler,
            final ConnectionLifecycle lifecycle,
            final int maxMessageBytes,
            final byte[] expectedPreface) {
        this.connection = connection;
        this.handler = handler;
        this.lifecycle = lifecycle;
        this.maxMessageBytes = maxMessageBytes;
        this.expectedPreface = expectedPreface;
        this.isAwaitingPreface = expectedPreface.length > 0;
    }

    @Override
    public boolean isAwaitingPreface() {
        return isAwaitingPreface;
    }

    @Override
    public PrefaceStatus readPreface(final ReceiveBuffer in) {
        final PrefaceStatus status = Framing.checkPreface(in, expectedPreface);
        if (status == PrefaceStatus.VALID) {
            isAwaitingPreface = false;
        }
        return status;
    }

    @Override
    public int deliver(final ReceiveBuffer in, final int limit) {
        final UnsafeBuffer buffer = in.view();
        final int end = in.position() + in.available();
        int position = in.position();
        int deliveredCount = 0;
        ReadResult result = ReadResult.LIMIT_REACHED;
        while (deliveredCount < limit) {
            final int bodyBytes = end - position - Framing.HEADER_BYTES;
            if (bodyBytes < 0) {
                result = ReadResult.INCOMPLETE;
                break;
            }
            final int length = buffer.getInt(position, ByteOrder.LITTLE_ENDIAN);
            if (length > bodyBytes || length < 0 || length > maxMessageBytes) {
                result = length < 0 || length > maxMessageBytes ? ReadResult.MALFORMED : ReadResult.INCOMPLETE;
                break;
            }
            final int offset = position + Framing.HEADER_BYTES;
            if (handler.onMessage(connection, buffer, offset, length) != Delivery.CONSUMED) {
                result = ReadResult.RETRY;
                break;
            }
            position = offset + length;
            deliveredCount++;
            if (!lifecycle.isOpen()) {
                result = ReadResult.CLOSED;
                break;
            }
        }
        in.position(position);
        lastResult = result;
        return deliveredCount;
    }

    @Override
    public ReadResult lastResult() {
        return lastResult;
    }

    /**
     * Returns the length of the next frame including its header, or the header length while the header is incomplete.
     *
     * @param in the received bytes, starting with a length prefix that {@link #deliver} has not rejected.
     */
    public static int frameBytes(final ReceiveBuffer in) {
        return in.available() < Framing.HEADER_BYTES
                ? Framing.HEADER_BYTES
                : Framing.HEADER_BYTES + in.view().getInt(in.position(), ByteOrder.LITTLE_ENDIAN);
    }

    @Override
    public int requiredBytes(final ReceiveBuffer in) {
        return isAwaitingPreface ? expectedPreface.length : frameBytes(in);
    }
}
