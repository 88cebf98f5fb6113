package peers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Random;
import java.util.concurrent.Callable;
import org.agrona.concurrent.UnsafeBuffer;
import peers.OrderCodecs.Codec;
import peers.OrderCodecs.Order;

/**
 * Answers each line of its input with the mean length of an order, and the mean times in ns to encode one, to decode one, and to
 * do both around a round trip over TCP. The arguments are the codec, whether the sockets block, and a seed for the orders.
 */
final class CodecLoop {
    private static final int ORDER_COUNT = 200;
    private static final long STAGE_NS = 100_000_000;

    private final Codec codec;
    private final Order[] orders = new Order[ORDER_COUNT];
    private final UnsafeBuffer[] encoded = new UnsafeBuffer[ORDER_COUNT];
    private final ByteBuffer frame = ByteBuffer.allocateDirect(4 << 10);
    private final UnsafeBuffer body = new UnsafeBuffer(frame, Long.BYTES, frame.capacity() - Long.BYTES);
    private long totalBytes;
    private long totalSum;

    private CodecLoop(Codec codec, Random random) throws Exception {
        this.codec = codec;
        for (int i = 0; i < ORDER_COUNT; i++) {
            orders[i] = Order.draw(i, random);
            int length = codec.encode(orders[i], body);
            encoded[i] = new UnsafeBuffer(ByteBuffer.allocateDirect(length));
            encoded[i].putBytes(0, body, 0, length);
            totalBytes += length;
            totalSum += orders[i].sum();
        }
    }

    public static void main(String[] args) throws Exception {
        CodecLoop loop = new CodecLoop(OrderCodecs.named(args[0]), new Random(Long.parseLong(args[2])));
        ServerSocketChannel server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        SocketChannel client = SocketChannel.open(server.getLocalAddress());
        SocketChannel echo = server.accept();
        for (SocketChannel socket : new SocketChannel[] {client, echo}) {
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(Boolean.parseBoolean(args[1]));
        }
        Host.start(() -> {
            Host.pin("serverCpu");
            for (ByteBuffer frame = ByteBuffer.allocateDirect(4 << 10); ; ) {
                read(echo, frame);
                write(echo, frame.flip());
            }
        });
        Host.pin("clientCpu");
        for (BufferedReader in = new BufferedReader(new InputStreamReader(System.in)); in.readLine() != null; ) {
            System.out.println("sample " + (double) loop.totalBytes / ORDER_COUNT
                    + ' ' + meanNs(loop::encodeAll, loop.totalBytes)
                    + ' ' + meanNs(loop::decodeAll, loop.totalSum)
                    + ' ' + meanNs(() -> loop.echoAll(client), loop.totalSum));
        }
    }

    private static double meanNs(Callable<Long> pass, long expected) throws Exception {
        long startNs = System.nanoTime();
        for (long count = ORDER_COUNT; ; count += ORDER_COUNT) {
            if (pass.call() != expected) {
                throw new IllegalStateException("the codec has changed an order");
            }
            long elapsedNs = System.nanoTime() - startNs;
            if (elapsedNs > STAGE_NS) {
                return (double) elapsedNs / count;
            }
        }
    }

    private long encodeAll() throws Exception {
        long bytes = 0;
        for (Order order : orders) {
            bytes += codec.encode(order, body);
        }
        return bytes;
    }

    private long decodeAll() throws Exception {
        long sum = 0;
        for (UnsafeBuffer order : encoded) {
            sum += codec.decode(order, order.capacity());
        }
        return sum;
    }

    private long echoAll(SocketChannel socket) throws Exception {
        long sum = 0;
        for (Order order : orders) {
            int length = codec.encode(order, body);
            write(socket, frame.clear().putLong(0, length).limit(Long.BYTES + length));
            sum += codec.decode(body, read(socket, frame));
        }
        return sum;
    }

    /** Reads a frame, and returns the length of its body. */
    private static int read(SocketChannel socket, ByteBuffer frame) throws IOException {
        frame.clear();
        while (frame.position() < Long.BYTES || frame.position() < Long.BYTES + frame.getLong(0)) {
            socket.read(frame);
        }
        return (int) frame.getLong(0);
    }

    private static void write(SocketChannel socket, ByteBuffer frame) throws IOException {
        while (frame.hasRemaining()) {
            socket.write(frame);
        }
    }
}
