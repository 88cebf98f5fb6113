package io.fizeau.bench.protocol;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import org.agrona.CloseHelper;

/**
 * The connection over which the coordinator schedules the slices of a fork. The fork sends {@link Ready} and blocks; the
 * coordinator responds with a {@link Turn}. Times are {@link System#nanoTime()} values, which the processes of a host
 * share. Not thread-safe.
 */
public final class SliceChannel implements AutoCloseable {
    private static final int READY_BYTES = 6 * Long.BYTES;

    private final SocketChannel channel;
    private final ByteBuffer frame = ByteBuffer.allocateDirect(READY_BYTES);

    /**
     * A fork's notice that it has no messages in flight and may be stopped. It describes the fork's last slice.
     *
     * @param iteration the number of JMH iterations that the fork has begun, including the warm-up.
     * @param slice the number of measured slices that have ended.
     * @param leadInNs when the slice's unrecorded traffic started.
     * @param startNs when its measurement started.
     * @param endNs when its measurement ended.
     * @param medianNs its median latency; 0 if it has none.
     */
    public record Ready(long iteration, long slice, long leadInNs, long startNs, long endNs, long medianNs) {}

    /** The permission to run until the next {@link Ready}. */
    public enum Turn {
        /** The fork runs its next slice, or writes its results after the last one. */
        PROCEED,
        /** The fork only serves its transport's timers. */
        KEEP_ALIVE
    }

    /** Takes ownership of a connected socket. */
    public SliceChannel(final SocketChannel channel) {
        this.channel = channel;
    }

    /** Sends a fork's notice, and blocks until its next turn. Throws an {@link IOException} if the coordinator has exited. */
    public Turn awaitTurn(final Ready ready) throws IOException {
        frame.clear().putLong(ready.iteration).putLong(ready.slice).putLong(ready.leadInNs);
        frame.putLong(ready.startNs).putLong(ready.endNs).putLong(ready.medianNs);
        write();
        read(1);
        return frame.get() == 0 ? Turn.PROCEED : Turn.KEEP_ALIVE;
    }

    /** Sends a turn to the fork. */
    public void grant(final Turn turn) throws IOException {
        frame.clear().put((byte) (turn == Turn.PROCEED ? 0 : 1));
        write();
    }

    /** Blocks until the fork's next notice. Throws an {@link IOException} if the fork has closed the connection. */
    public Ready awaitReady() throws IOException {
        read(READY_BYTES);
        return new Ready(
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
