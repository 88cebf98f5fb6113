package io.fizeau.validation.baseline;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the round-trip baseline over a socket channel. It writes, then busy-polls. Not thread-safe. */
final class TcpNioRoundTripClient extends BaselineClient implements RoundTripClient {
    private final SocketChannel channel;
    private final ByteBuffer frame;
    private final UnsafeBuffer view;
    private long nextSequence;

    TcpNioRoundTripClient(final BaselineSettings settings, final SocketChannel channel, final SpinTimeout timeout) {
        super(settings, channel, timeout);
        this.channel = channel;
        this.frame = ByteBuffer.allocateDirect(BaselineFrames.PREFIX_BYTES + messageBytes);
        this.view = new UnsafeBuffer(frame);
    }

    @Override
    public long roundTrip() {
        final long sequence = nextSequence++;
        view.putInt(0, messageBytes, ByteOrder.LITTLE_ENDIAN);
        frames.write(view, BaselineFrames.PREFIX_BYTES, sequence);
        try {
            frame.clear();
            while (channel.write(frame) == 0 || frame.hasRemaining()) {
                timeout.idle(sequence);
            }
            frame.clear();
            while (frame.hasRemaining()) {
                final int bytesRead = channel.read(frame);
                if (bytesRead == 0) {
                    timeout.idle(sequence);
                } else if (bytesRead < 0) {
                    throw new EOFException("the server has closed the connection");
                }
            }
        } catch (final IOException e) {
            throw timeout.failure("the connection failed: " + e.getMessage(), e);
        }
        frames.validate(view, BaselineFrames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), sequence);
        return sequence;
    }
}
