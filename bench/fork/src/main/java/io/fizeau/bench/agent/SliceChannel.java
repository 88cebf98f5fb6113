package io.fizeau.bench.agent;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;

/**
 * The connection over which the coordinator schedules the slices of a fork. The fork sends {@link SliceReady} and blocks; the
 * coordinator responds with a {@link SliceTurn}. Times are {@link System#nanoTime()} values, which the processes of a host
 * share. Not thread-safe.
 */
public final class SliceChannel implements AutoCloseable {
    private static final int READY_BYTES = 6 * Long.BYTES;

    private final SocketChannel channel;
    private final ByteBuffer frame = ByteBuffer.allocateDirect(READY_BYTES);

    /** Takes ownership of a connected socket. */
    public SliceChannel(final SocketChannel channel) {
        this.channel = channel;
    }

    /**
     * Reports that the fork is ready, and blocks until the coordinator schedules it again. Throws an
     * {@link IOException} if the coordinator has exited.
     */
    public SliceTurn awaitTurn(final SliceReady ready) throws IOException {
        frame.clear()
                .putLong(ready.iterationCount())
                .putLong(ready.sliceCount())
                .putLong(ready.leadInStartNs());
        frame.putLong(ready.startNs()).putLong(ready.endNs()).putLong(ready.medianNs());
        write();
        read(1);
        return frame.get() == 0 ? SliceTurn.PROCEED : SliceTurn.KEEP_ALIVE;
    }

    /** Allows the fork to run until its next {@link SliceReady}. */
    public void grant(final SliceTurn turn) throws IOException {
        frame.clear().put((byte) (turn == SliceTurn.PROCEED ? 0 : 1));
        write();
    }

    /**
     * Blocks until the fork reports that it is ready. Throws an {@link IOException} if the fork has closed the
     * connection.
     */
    public SliceReady awaitReady() throws IOException {
        read(READY_BYTES);
        return new SliceReady(
                frame.getLong(), frame.getLong(), frame.getLong(), frame.getLong(), frame.getLong(), frame.getLong());
    }

    private void write() throws IOException {
        frame.flip();
        while (frame.hasRemaining()) {
            channel.write(frame);
        }
    }

    private void read(final int length) throws IOException {
        frame.clear().limit(length);
        while (frame.hasRemaining()) {
            if (channel.read(frame) < 0) {
                throw new EOFException("the peer has closed the connection");
            }
        }
        frame.flip();
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException ignored) {
            // The peer sees the end of the connection in any case.
        }
    }
}
