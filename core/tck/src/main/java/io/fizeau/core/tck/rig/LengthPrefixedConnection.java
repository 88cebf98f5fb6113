package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.Objects;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A connection that adds length-prefixed framing to a byte stream, and the handler of the underlying connection. Send
 * state and receive state are separate.
 */
final class LengthPrefixedConnection implements Connection, ConnectionHandler {
    /** The length of the prefix. */
    static final int LENGTH_BYTES = Integer.BYTES;

    private static final int INITIAL_CAPACITY = 256;

    private final ConnectionHandler handler;
    private volatile @Nullable Connection below; // the connecting thread and the first callback write the same value
    private volatile @Nullable Object attachment; // written by the application
    private UnsafeBuffer sendBuffer = new UnsafeBuffer(new byte[INITIAL_CAPACITY]); // sending thread only
    private UnsafeBuffer reassemblyBuffer =
            new UnsafeBuffer(new byte[INITIAL_CAPACITY]); // delivering thread only, as are the next three fields
    private int reassembledBytes;
    private int resumeOffset; // bytes of a redelivered chunk that were already processed
    private int delivered;

    LengthPrefixedConnection(final ConnectionHandler handler) {
        this.handler = handler;
    }

    void bind(final Connection connection) {
        below = connection;
    }

    @Override
    public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
        final Connection underlying = below();
        if (length > maxMessageBytes()) {
            return switch (underlying.state()) {
                case CONNECTING -> SendStatus.NOT_CONNECTED;
                case OPEN -> SendStatus.TOO_LONG;
                case CLOSED -> SendStatus.CLOSED;
            };
        }
        sendBuffer = ensureCapacity(sendBuffer, 0, LENGTH_BYTES + length);
        sendBuffer.putInt(0, length);
        sendBuffer.putBytes(LENGTH_BYTES, buffer, offset, length);
        return underlying.send(sendBuffer, 0, LENGTH_BYTES + length);
    }

    @Override
    public Delivery onMessage(final Connection from, final DirectBuffer buffer, final int offset, final int length) {
        int position = resumeOffset;
        resumeOffset = 0;
        while (from.state() != ConnectionState.CLOSED) {
            position += append(buffer, offset + position, length - position);
            if (reassembledBytes < frameBytes()) {
                return Delivery.CONSUMED;
            }
            if (handler.onMessage(this, reassemblyBuffer, LENGTH_BYTES, reassembledBytes - LENGTH_BYTES)
                    == Delivery.RETRY) {
                resumeOffset = position;
                return Delivery.RETRY;
            }
            reassembledBytes = 0;
            delivered++;
        }
        return Delivery.CONSUMED;
    }

    /** Copies the bytes that belong to the current frame, and returns their number. */
    private int append(final DirectBuffer chunk, final int offset, final int length) {
        int copied = 0;
        while (copied < length && reassembledBytes < frameBytes()) {
            final int count = Math.min(length - copied, frameBytes() - reassembledBytes);
            reassemblyBuffer = ensureCapacity(reassemblyBuffer, reassembledBytes, reassembledBytes + count);
            reassemblyBuffer.putBytes(reassembledBytes, chunk, offset + copied, count);
            reassembledBytes += count;
            copied += count;
        }
        return copied;
    }

    private int frameBytes() {
        if (reassembledBytes < LENGTH_BYTES) {
            return LENGTH_BYTES;
        }
        final int length = reassemblyBuffer.getInt(0);
        if (length < 0 || length > maxMessageBytes()) {
            throw new IllegalStateException("invalid length prefix: the byte stream is corrupt");
        }
        return LENGTH_BYTES + length;
    }

    private static UnsafeBuffer ensureCapacity(final UnsafeBuffer buffer, final int used, final int required) {
        if (buffer.capacity() >= required) {
            return buffer;
        }
        final UnsafeBuffer larger = new UnsafeBuffer(new byte[BitUtil.findNextPositivePowerOfTwo(required)]);
        larger.putBytes(0, buffer, 0, used);
        return larger;
    }

    @Override
    public void onOpen(final Connection connection) {
        bind(connection);
        handler.onOpen(this);
    }

    @Override
    public void onClosed(final Connection connection, final CloseReason reason) {
        bind(connection);
        handler.onClosed(this, reason);
    }

    @Override
    public SendStatus flush() {
        return below().flush();
    }

    @Override
    public SendStatus shutdownOutput() {
        return below().shutdownOutput();
    }

    @Override
    public int poll(final int limit) {
        final int before = delivered;
        below().poll(limit);
        return delivered - before;
    }

    @Override
    public ConnectionState state() {
        return below().state();
    }

    @Override
    public @Nullable CloseReason closeReason() {
        return below().closeReason();
    }

    @Override
    public ThreadingMode threadingMode() {
        return below().threadingMode();
    }

    @Override
    public int maxMessageBytes() {
        return below().maxMessageBytes() - LENGTH_BYTES;
    }

    @Override
    public Address remoteAddress() {
        return below().remoteAddress();
    }

    @Override
    public void attach(final @Nullable Object newAttachment) {
        attachment = newAttachment;
    }

    @Override
    public @Nullable Object attachment() {
        return attachment;
    }

    @Override
    public void close() {
        below().close();
    }

    private Connection below() {
        return Objects.requireNonNull(below, "used before connect returned");
    }
}
