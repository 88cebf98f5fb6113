package peers;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ByteChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.function.IntFunction;
import java.util.zip.CRC32C;

/** Length-prefixed messages on a spinning socket channel. The property {@code crc32c} appends a checksum to each. */
final class NioLoop {
    private static final boolean HAS_CHECKSUM = Boolean.getBoolean("crc32c");
    private static final int CHECKSUM_OFFSET = Integer.BYTES + Side.BYTES;
    private static final int FRAME_BYTES = CHECKSUM_OFFSET + (HAS_CHECKSUM ? Integer.BYTES : 0);
    private static final int BATCH = Side.messagesPerBatch(FRAME_BYTES);

    private final CRC32C crc = new CRC32C();
    private final ByteChannel socket;
    private final ByteBuffer message;
    private final ByteBuffer out;
    private final ByteBuffer outView;
    private final ByteBuffer in;
    private final ByteBuffer inView;

    NioLoop(ByteChannel socket, IntFunction<ByteBuffer> allocator) {
        this.socket = socket;
        message = allocator.apply(Side.BYTES);
        out = allocator.apply(BATCH * FRAME_BYTES).order(ByteOrder.nativeOrder());
        outView = out.duplicate();
        in = allocator.apply(Math.max(256 << 10, 2 * FRAME_BYTES)).order(ByteOrder.nativeOrder());
        inView = in.duplicate();
    }

    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            return new NioLoop(open(), ByteBuffer::allocateDirect).run();
        });
    }

    Void run() throws IOException {
        while (true) {
            if (Side.maySend()) {
                send();
            } else if (Side.IS_SERVER || Side.IS_ROUND_TRIP) {
                receive();
            }
        }
    }

    /** Returns this side's non-blocking channel. */
    static SocketChannel open() throws IOException {
        SocketChannel socket = Side.IS_SERVER ? accept() : SocketChannel.open(Side.ADDRESS);
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
        return socket;
    }

    private static SocketChannel accept() throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open().bind(Side.ADDRESS)) {
            Side.announce(server.socket().getLocalPort());
            return server.accept();
        }
    }

    private void send() throws IOException {
        for (int offset = 0; offset < out.capacity(); offset += FRAME_BYTES) {
            if (BATCH > 1) { // a message that fills a write needs no copy
                out.put(offset + Integer.BYTES, message, 0, Side.BYTES);
            }
            out.putInt(offset, Side.BYTES).putLong(offset + Integer.BYTES, Side.next());
            if (HAS_CHECKSUM) {
                out.putInt(offset + CHECKSUM_OFFSET, checksum(outView, offset));
            }
        }
        write(out.clear());
    }

    private void receive() throws IOException {
        if (socket.read(in) <= 0 || in.position() < FRAME_BYTES) {
            return;
        }
        int offset = 0;
        for (int end = in.flip().limit(); end - offset >= FRAME_BYTES; offset += FRAME_BYTES) {
            if (HAS_CHECKSUM && checksum(inView, offset) != in.getInt(offset + CHECKSUM_OFFSET)) {
                throw new IOException("wrong checksum");
            }
            if (Side.onMessage(in.getLong(offset + Integer.BYTES), in.getInt(offset))) {
                if (HAS_CHECKSUM) { // a response is a message of its own
                    in.putInt(offset + CHECKSUM_OFFSET, checksum(inView, offset));
                }
                write(in);
            }
        }
        in.position(offset).compact();
    }

    private int checksum(ByteBuffer view, int offset) {
        crc.reset();
        crc.update(view.limit(offset + CHECKSUM_OFFSET).position(offset + Integer.BYTES));
        return (int) crc.getValue();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            socket.write(bytes);
        }
    }
}
