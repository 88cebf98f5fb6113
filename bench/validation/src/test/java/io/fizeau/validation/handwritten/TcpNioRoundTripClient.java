package io.fizeau.validation.handwritten;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the round-trip loop over a socket channel. It writes, then busy-polls. Not thread-safe. */
final class TcpNioRoundTripClient extends HandWrittenClient implements RoundTripClient {
    private final SocketChannel channel;
    private final ByteBuffer frame;
    private final UnsafeBuffer view;
    private long nextSequence;

    TcpNioRoundTripClient(final HandWrittenSettings settings, final SocketChannel channel, final SpinTimeout timeout) {
        super(settings, channel, timeout);
        this.channel = channel;
        this.frame = ByteBuffer.allocateDirect(HandWrittenFrames.PREFIX_BYTES + messageBytes);
        this.view = new UnsafeBuffer(frame);
    }

    @Override
    public long roundTrip() {
        final long sequence = nextSequence++;
        view.putInt(0, messageBytes, ByteOrder.LITTLE_ENDIAN);
        frames.write(view, HandWrittenFrames.PREFIX_BYTES, sequence);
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
        frames.validate(view, HandWrittenFrames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), sequence);
        return sequence;
    }
}
