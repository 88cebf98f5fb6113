package peers;

import com.github.luben.zstd.ZstdCompressCtx;
import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.Future;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import net.jpountz.lz4.LZ4Factory;

/**
 * Prints the goodput of a compressed TCP stream, divided by that of a plain one, and the latter's share of the link. It
 * limits the rate of the loopback device, so it needs a network namespace of its own.
 *
 * <p>The arguments are lz4, zstd or deflate, the level, the file with the data, the length of a message, and the rate in bit/s.
 */
final class CompressionLoop {
    private static final int ROUNDS = 5;
    private static final int BATCH_BYTES = 8 << 10;
    private static final long LEAD_IN_NS = 100_000_000;
    private static final long MIN_TIME_NS = 200_000_000;
    private static final int MIN_MESSAGES = 10;

    /** Transforms the first bytes of one array into another, and returns the new length. */
    private interface Transform {
        int apply(byte[] source, int length, byte[] target) throws DataFormatException;
    }

    private record Algorithm(Transform compress, Transform decompress) {}

    public static void main(String[] args) throws Exception {
        byte[] data = Files.readAllBytes(Path.of(args[2]));
        int bytes = Integer.parseInt(args[3]);
        byte[][] messages = new byte[data.length / bytes][];
        Arrays.setAll(messages, i -> Arrays.copyOfRange(data, i * bytes, (i + 1) * bytes));
        long bitsPerSecond = Long.parseLong(args[4]);
        Host.execute("ip link set lo up mtu 1500");
        Host.execute("ip route replace local 127.0.0.1 dev lo table local congctl reno");
        Host.execute("tc qdisc add dev lo root tbf rate " + bitsPerSecond + "bit latency 20ms burst "
                + Math.max(8 << 10, bitsPerSecond / 8 / 1_000));
        Transform copy = (source, length, target) -> {
            System.arraycopy(source, 0, target, 0, length);
            return length;
        };
        Algorithm algorithm = algorithm(args[0], Integer.parseInt(args[1]));
        Host.pin("serverCpu");
        double[] speedups = new double[ROUNDS];
        double[] utilisations = new double[ROUNDS];
        for (int round = -1; round < ROUNDS; round++) { // the first one warms up
            double compressed = rate(algorithm, messages);
            double plain = rate(new Algorithm(copy, copy), messages);
            speedups[Math.max(0, round)] = compressed / plain;
            utilisations[Math.max(0, round)] = plain * 1e9 * bytes * Byte.SIZE / bitsPerSecond;
        }
        Arrays.sort(speedups);
        Arrays.sort(utilisations);
        System.out.println("speedup " + speedups[ROUNDS / 2] + " utilisation " + utilisations[ROUNDS / 2]);
    }

    private static Algorithm algorithm(String name, int level) {
        switch (name) {
            case "lz4" -> {
                LZ4Factory lz4 = LZ4Factory.nativeInstance();
                return new Algorithm(
                        (source, length, target) -> lz4.fastCompressor().compress(source, 0, length, target, 0),
                        (source, length, target) -> lz4.safeDecompressor().decompress(source, 0, length, target, 0));
            }
            case "zstd" -> {
                ZstdCompressCtx compressor = new ZstdCompressCtx().setLevel(level);
                ZstdDecompressCtx decompressor = new ZstdDecompressCtx();
                return new Algorithm(
                        (source, length, target) -> compressor.compressByteArray(target, 0, target.length, source, 0, length),
                        (source, length, target) ->
                                decompressor.decompressByteArray(target, 0, target.length, source, 0, length));
            }
            default -> {
                Deflater deflater = new Deflater(level, true);
                Inflater inflater = new Inflater(true);
                return new Algorithm(
                        (source, length, target) -> {
                            deflater.reset();
                            deflater.setInput(source, 0, length);
                            deflater.finish();
                            return deflater.deflate(target);
                        },
                        (source, length, target) -> {
                            inflater.reset();
                            inflater.setInput(source, 0, length);
                            return inflater.inflate(target);
                        });
            }
        }
    }

    /** Returns the messages per ns that arrive over a new connection. */
    private static double rate(Algorithm algorithm, byte[][] messages) throws Exception {
        Future<Void> sender;
        double rate;
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            SocketChannel client = SocketChannel.open(server.getLocalAddress());
            sender = Host.start(() -> send(client, algorithm.compress, messages));
            try (SocketChannel socket = server.accept()) {
                socket.setOption(StandardSocketOptions.SO_LINGER, 0).configureBlocking(false);
                rate = receive(socket, algorithm.decompress, messages[0].length);
            }
        }
        sender.get();
        return rate;
    }

    private static Void send(SocketChannel socket, Transform compress, byte[][] messages) throws Exception {
        byte[] compressed = new byte[2 * messages[0].length + 1_024];
        ByteBuffer out = ByteBuffer.allocateDirect(BATCH_BYTES + Integer.BYTES + compressed.length);
        try (socket) {
            Host.pin("clientCpu");
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
            for (int i = 0; ; i = (i + 1) % messages.length) {
                int length = compress.apply(messages[i], messages[i].length, compressed);
                if (out.putInt(length).put(compressed, 0, length).position() + length >= BATCH_BYTES) {
                    try {
                        for (out.flip(); out.hasRemaining(); ) {
                            socket.write(out);
                        }
                    } catch (IOException receiverHasEnough) {
                        return null;
                    }
                    out.clear();
                }
            }
        }
    }

    private static double receive(SocketChannel socket, Transform decompress, int bytes) throws Exception {
        byte[] compressed = new byte[2 * bytes + 1_024];
        byte[] message = new byte[bytes];
        long startNs = System.nanoTime() + LEAD_IN_NS;
        long count = 0;
        boolean isMeasuring = false;
        for (ByteBuffer in = ByteBuffer.allocateDirect(256 << 10); socket.read(in) >= 0; ) {
            if (in.position() < Integer.BYTES || in.position() < Integer.BYTES + in.getInt(0)) {
                continue;
            }
            for (in.flip(); in.remaining() >= Integer.BYTES && in.remaining() >= Integer.BYTES + in.getInt(in.position()); ) {
                int length = in.getInt();
                in.get(compressed, 0, length);
                if (decompress.apply(compressed, length, message) != bytes) {
                    throw new IOException("a message has the wrong length");
                }
                count++;
            }
            in.compact();
            long nowNs = System.nanoTime();
            if (isMeasuring && nowNs - startNs > MIN_TIME_NS && count >= MIN_MESSAGES) {
                return (double) count / (nowNs - startNs);
            } else if (!isMeasuring && nowNs - startNs > 0) {
                isMeasuring = true;
                startNs = nowNs;
                count = 0;
            }
        }
        throw new IOException("the sender has failed");
    }
}
