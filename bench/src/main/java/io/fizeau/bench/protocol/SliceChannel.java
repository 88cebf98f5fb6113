package io.fizeau.bench.protocol;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;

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

    /** Sends a fork's notice, and blocks until its next turn. Throws an {@link IOException} if the coordinator has exited. */
    public SliceTurn awaitTurn(final SliceReady ready) throws IOException {
        frame.clear().putLong(ready.iteration()).putLong(ready.slice()).putLong(ready.leadInNs());
        frame.putLong(ready.startNs()).putLong(ready.endNs()).putLong(ready.medianNs());
        write();
        read(1);
        return frame.get() == 0 ? SliceTurn.PROCEED : SliceTurn.KEEP_ALIVE;
    }

    /** Sends a turn to the fork. */
    public void grant(final SliceTurn turn) throws IOException {
        frame.clear().put((byte) (turn == SliceTurn.PROCEED ? 0 : 1));
        write();
    }

    /** Blocks until the fork's next notice. Throws an {@link IOException} if the fork has closed the connection. */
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
        CloseHelper.quietClose(channel);
    }
}
