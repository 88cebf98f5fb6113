package peers;

import java.io.IOException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** Length-prefixed messages on a spinning socket channel. */
final class NioLoop {
    private static final int FRAME_BYTES = Integer.BYTES + Side.BYTES;
    private static final int BATCH = Side.messagesPerBatch(FRAME_BYTES);

    private final ByteBuffer message = allocate(Side.BYTES);
    private final ByteBuffer out = allocate(BATCH * FRAME_BYTES);
    private final ByteBuffer in = allocate(256 << 10);
    private final SocketChannel socket = Side.IS_SERVER ? accept() : SocketChannel.open(Side.ADDRESS);

    private NioLoop() throws IOException {
        socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    }

    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            for (NioLoop loop = new NioLoop(); ; ) {
                if (Side.maySend()) {
                    loop.send();
                } else {
                    loop.receive();
                }
            }
        });
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocateDirect(bytes).order(ByteOrder.nativeOrder());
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
        }
        write(out.clear());
    }

    private void receive() throws IOException {
        if (socket.read(in) <= 0 || in.position() < FRAME_BYTES) {
            return;
        }
        int offset = 0;
        for (int end = in.flip().limit(); end - offset >= FRAME_BYTES; offset += FRAME_BYTES) {
            if (Side.onMessage(in.getLong(offset + Integer.BYTES), in.getInt(offset))) {
                write(in);
            }
        }
        in.position(offset).compact();
    }

    private void write(ByteBuffer bytes) throws IOException {
        while (bytes.hasRemaining()) {
            socket.write(bytes);
        }
    }
}
