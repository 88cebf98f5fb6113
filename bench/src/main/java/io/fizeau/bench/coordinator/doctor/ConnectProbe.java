package io.fizeau.bench.coordinator.doctor;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/** A probe of the network round-trip time to another host's kernel. No process on that host is involved. Stateless. */
public final class ConnectProbe {
    private static final int CONNECT_COUNT = 101;
    private static final int WARM_UP_CONNECTS = 5_000;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);
    /** The TCP port multiplexer (RFC 1078), which is assumed to have no listener. */
    private static final int CLOSED_PORT = 1;

    private ConnectProbe() {}

    /**
     * Connects repeatedly to a closed port and times each SYN to RST.
     *
     * @param host the address of the host.
     * @return the median in nanoseconds.
     * @throws TransportException if no RST arrives, for example because a firewall drops the packets.
     */
    public static double medianRoundTripNs(final String host) {
        final long[] rttsNs = new long[CONNECT_COUNT];
        try (Selector selector = Selector.open()) {
            final InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), CLOSED_PORT);
            for (int i = 0; i < WARM_UP_CONNECTS; i++) {
                roundTripNs(selector, loopback);
            }
            final InetSocketAddress closedPortAddress = new InetSocketAddress(InetAddress.getByName(host), CLOSED_PORT);
            for (int i = 0; i < CONNECT_COUNT; i++) {
                rttsNs[i] = roundTripNs(selector, closedPortAddress);
            }
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.CONTINUE, "the kernel of " + host + " does not respond: " + e.getMessage(), e);
        }
        return Arrays.stream(rttsNs).sorted().toArray()[CONNECT_COUNT / 2];
    }

    /** Times SYN to RST while spinning. Excludes opening and closing the socket, and building the exception. */
    private static long roundTripNs(final Selector selector, final InetSocketAddress address) throws IOException {
        selector.selectNow(); // releases the previous socket
        try (SocketChannel channel = SocketChannel.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT);
            final long startNs = System.nanoTime();
            long elapsedNs = 0;
            try {
                final boolean isConnected = channel.connect(address);
                while (!isConnected && selector.selectNow(key -> {}) == 0) {
                    if (System.nanoTime() - startNs > TIMEOUT_NS) {
                        throw new SocketTimeoutException("connect timed out");
                    }
                }
                elapsedNs = System.nanoTime() - startNs;
                channel.finishConnect();
                return elapsedNs;
            } catch (final ConnectException refused) {
                // Some kernels report the RST from connect itself.
                return elapsedNs > 0 ? elapsedNs : System.nanoTime() - startNs;
            }
        }
    }
}
