package io.fizeau.bench.coordinator.probe;

import io.fizeau.bench.common.counters.DeviceTraffic;
import io.fizeau.transports.link.impair.LinkDirection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The TCP connections of one side of the probe. The client opens all of them, and its first byte selects the server's role.
 * Confined to the thread that created it.
 */
final class TcpEndpoint implements AutoCloseable {
    private static final int BUFFER_BYTES = 256 << 10;
    private static final int BACKLOG = 128;

    private final Selector selector = Selector.open();
    private final BusyClock clock = new BusyClock();
    private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private long receivedBytes; // written by poll

    /** What a side does with a connection. */
    private enum Role {
        ECHO('e'),
        SEND('s'),
        RECEIVE('r');

        private final byte code;

        Role(final char code) {
            this.code = (byte) code;
        }

        static Role of(final byte code) throws IOException {
            return Stream.of(values())
                    .filter(role -> role.code == code)
                    .findFirst()
                    .orElseThrow(() -> new IOException("not the probe's client"));
        }
    }

    TcpEndpoint() throws IOException {
        // A tunnel may compress.
        final byte[] content = new byte[BUFFER_BYTES];
        ThreadLocalRandom.current().nextBytes(content);
        out.put(content);
    }

    /** Listens on an address, and returns the port. */
    int listen(final InetSocketAddress address) throws IOException {
        final ServerSocketChannel listener = ServerSocketChannel.open();
        try {
            listener.bind(address, BACKLOG).configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
        } catch (final IOException e) {
            listener.close();
            throw e;
        }
        return listener.socket().getLocalPort();
    }

    /** Returns {@link Pings.roundTripNs}. The pings go to the server's process, because a proxy may answer the handshake. */
    static long ping(final InetSocketAddress server) {
        try (Socket socket = new Socket()) {
            final int timeoutMs = (int) TimeUnit.NANOSECONDS.toMillis(Pings.TIMEOUT_NS);
            socket.connect(server, timeoutMs);
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMs);
            socket.getOutputStream().write(Role.ECHO.code);
            return Pings.roundTripNs(() -> {
                final long startNs = System.nanoTime();
                socket.getOutputStream().write(0);
                try {
                    return socket.getInputStream().read() < 0 ? 0 : System.nanoTime() - startNs;
                } catch (final SocketTimeoutException e) {
                    return 0;
                }
            });
        } catch (final IOException blocked) {
            return 0;
        }
    }

    /** Starts bulk flows, without waiting for their connections. */
    void addFlows(final InetSocketAddress server, final LinkDirection direction, final int count) throws IOException {
        for (int i = 0; i < count; i++) {
            final SocketChannel channel = SocketChannel.open();
            channel.configureBlocking(false);
            final SelectionKey key = channel.register(
                    selector, SelectionKey.OP_CONNECT, direction == LinkDirection.TO_SERVER ? Role.SEND : Role.RECEIVE);
            if (channel.connect(server)) {
                onConnected(key, channel);
            }
        }
    }

    /** Serves the connections that are ready, or blocks until one is, for at most the given time. */
    void poll(final long timeoutMs) throws IOException {
        selector.select(this::serve, timeoutMs);
    }

    private void serve(final SelectionKey key) {
        try {
            if (key.channel() instanceof ServerSocketChannel listener) {
                accept(listener);
            } else if (key.channel() instanceof SocketChannel channel) {
                transfer(key, channel);
            }
        } catch (final IOException reset) {
            if (key.channel() instanceof SocketChannel) {
                CloseHelper.quietClose(key.channel());
            }
        }
    }

    private void accept(final ServerSocketChannel listener) throws IOException {
        for (SocketChannel channel = listener.accept(); channel != null; channel = listener.accept()) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .configureBlocking(false)
                    .register(selector, SelectionKey.OP_READ);
        }
    }

    private void transfer(final SelectionKey key, final SocketChannel channel) throws IOException {
        if (key.isConnectable()) {
            if (channel.finishConnect()) {
                onConnected(key, channel);
            }
        } else if (key.attachment() == Role.SEND) {
            channel.write(out.clear());
        } else if (channel.read(in.clear().limit(key.attachment() == null ? 1 : BUFFER_BYTES)) < 0) {
            channel.close();
        } else if (key.attachment() == Role.RECEIVE) {
            receivedBytes += in.position();
        } else if (key.attachment() == Role.ECHO) {
            channel.write(in.flip());
        } else if (in.position() > 0) {
            assume(key, Role.of(in.get(0)));
        }
    }

    private static void onConnected(final SelectionKey key, final SocketChannel channel) throws IOException {
        final boolean sends = key.attachment() == Role.SEND;
        channel.write(ByteBuffer.wrap(new byte[] {sends ? Role.RECEIVE.code : Role.SEND.code}));
        assume(key, sends ? Role.SEND : Role.RECEIVE);
    }

    private static void assume(final SelectionKey key, final Role role) {
        key.interestOps(role == Role.SEND ? SelectionKey.OP_WRITE : SelectionKey.OP_READ)
                .attach(role);
    }

    /** Returns the response to {@link ProbeCommand#SAMPLE_TCP}. */
    long[] sample(final InetAddress address) {
        final double deviceBytes = DeviceTraffic.deviceOf(address)
                .flatMap(DeviceTraffic::read)
                .map(DeviceTraffic::receivedBytes)
                .orElse(0.0);
        return new long[] {System.nanoTime(), receivedBytes, clock.busyNs(), (long) deviceBytes};
    }

    /** Resets all connections, which discards their unsent data. */
    void closeFlows() throws IOException {
        for (final SelectionKey key : selector.keys()) {
            if (key.isValid() && key.channel() instanceof SocketChannel channel) {
                channel.setOption(StandardSocketOptions.SO_LINGER, 0).close();
            }
        }
        selector.selectNow(key -> {}); // releases the sockets
    }

    @Override
    public void close() {
        selector.keys().forEach(key -> CloseHelper.quietClose(key.channel()));
        CloseHelper.closeAll(selector, clock);
    }
}
