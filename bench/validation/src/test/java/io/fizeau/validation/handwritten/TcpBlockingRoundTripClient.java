package io.fizeau.validation.handwritten;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.ByteOrder;
import org.agrona.concurrent.UnsafeBuffer;

/** The client of the round-trip loop over blocking socket streams. Not thread-safe. */
final class TcpBlockingRoundTripClient extends HandWrittenClient implements RoundTripClient {
    private final InputStream in;
    private final OutputStream out;
    private final byte[] frame;
    private final UnsafeBuffer view;
    private long nextSequence;

    TcpBlockingRoundTripClient(final HandWrittenSettings settings, final Socket socket, final SpinTimeout timeout)
            throws IOException {
        super(settings, socket, timeout);
        this.frame = new byte[HandWrittenFrames.PREFIX_BYTES + messageBytes];
        this.view = new UnsafeBuffer(frame);
        socket.setTcpNoDelay(true);
        this.in = socket.getInputStream();
        this.out = socket.getOutputStream();
    }

    @Override
    public long roundTrip() {
        final long sequence = nextSequence++;
        view.putInt(0, messageBytes, ByteOrder.LITTLE_ENDIAN);
        frames.write(view, HandWrittenFrames.PREFIX_BYTES, sequence);
        try {
            out.write(frame);
            if (in.readNBytes(frame, 0, frame.length) < frame.length) {
                throw new EOFException("the server has closed the connection");
            }
        } catch (final IOException e) {
            throw timeout.failure("the connection failed: " + e.getMessage(), e);
        }
        frames.validate(view, HandWrittenFrames.PREFIX_BYTES, view.getInt(0, ByteOrder.LITTLE_ENDIAN), sequence);
        return sequence;
    }
}
