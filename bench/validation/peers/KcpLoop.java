package peers;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import kcp.Kcp;

/** java-Kcp in its fast mode, on a spinning UDP socket. */
final class KcpLoop {
    private static final int WINDOW = 512;
    private static final int BATCH = Side.messagesPerBatch(Integer.BYTES + Side.BYTES);

    private final DatagramChannel socket = DatagramChannel.open();
    private final ByteBuffer in = ByteBuffer.allocateDirect(2 << 10);
    private final Kcp kcp = new Kcp(1, (datagram, source) -> output(datagram));
    private SocketAddress peer = Side.ADDRESS;
    private long timerMs;

    private KcpLoop() throws IOException {
        socket.setOption(StandardSocketOptions.SO_RCVBUF, 2 << 20).configureBlocking(false);
        Side.announce(socket.bind(new InetSocketAddress(Side.ADDRESS.getAddress(), 0)).socket().getLocalPort());
        kcp.nodelay(true, 10, 2, true);
        kcp.setSndWnd(WINDOW);
        kcp.setRcvWnd(WINDOW);
    }

    public static void main(String[] args) throws Exception {
        Side.run(Thread::new, () -> {
            Side.pin();
            for (KcpLoop loop = new KcpLoop(); ; ) {
                loop.doWork();
            }
        });
    }

    private void doWork() throws IOException {
        boolean hasOutput = receive();
        for (int i = 0; i < BATCH && Side.maySend() && kcp.waitSnd() < WINDOW; i++) {
            long sequence = Side.next();
            kcp.send(Unpooled.wrappedBuffer(new byte[Side.BYTES]).setLong(0, sequence));
            hasOutput = true;
        }
        long nowMs = System.currentTimeMillis();
        if (hasOutput || nowMs >= timerMs) {
            timerMs = nowMs + kcp.flush(false, nowMs);
        }
    }

    private boolean receive() throws IOException {
        SocketAddress sender = socket.receive(in.clear());
        if (sender == null) {
            return false;
        }
        peer = sender;
        ByteBuf datagram = Unpooled.buffer(in.position()).writeBytes(in.flip());
        kcp.input(datagram, true, System.currentTimeMillis());
        datagram.release();
        while (kcp.canRecv()) {
            ByteBuf segments = kcp.mergeRecv();
            byte[] message = ByteBufUtil.getBytes(segments);
            segments.release();
            if (Side.onMessage(ByteBuffer.wrap(message).getLong(), message.length)) {
                kcp.send(Unpooled.wrappedBuffer(message));
            }
        }
        return true;
    }

    private void output(ByteBuf datagram) {
        try {
            socket.send(datagram.nioBuffer(), peer);
            datagram.release();
        } catch (IOException e) {
            Side.fail(e);
        }
    }
}
