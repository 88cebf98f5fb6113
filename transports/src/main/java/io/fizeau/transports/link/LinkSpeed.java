package io.fizeau.transports.link;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.Arrays;

/**
 * The performance of a link without impairment on this host.
 *
 * @param packetsPerSecond the one-way rate of small datagrams, with one thread sending and receiving.
 * @param roundTripNs the median RTT of a datagram through the link, echoed by the sending thread.
 * @param loopbackRoundTripNs the median RTT without the link.
 */
public record LinkSpeed(long packetsPerSecond, long roundTripNs, long loopbackRoundTripNs) {
    private static final int DATAGRAM_BYTES = 64;
    private static final int BUFFER_BYTES = 1 << 20;
    /** A window that is large enough to saturate the link without overflowing any buffer. */
    private static final int MAX_IN_FLIGHT = 128;

    private static final int MAX_SAMPLES = 200_000;
    private static final long LOSS_TIMEOUT_NS = 100_000_000;

    /**
     * Measures the link. The calling thread spins.
     *
     * @param link an otherwise unused link; its impairment is cleared.
     * @param duration the total duration.
     * @throws TransportException if no datagram crosses the link.
     */
    public static LinkSpeed measure(final Link link, final Duration duration) {
        link.apply(Impairment.NONE);
        final long phaseNs = duration.toNanos() / 3;
        try (DatagramChannel server = openBound(link.serverBindAddress());
                DatagramChannel client =
                        openConnected(link.routeTo(address(server)).text())) {
            final long rate = measureRate(server, client, phaseNs);
            final long linkRttNs = measureRttNs(server, client, phaseNs);
            return new LinkSpeed(rate, linkRttNs, measureLoopbackRttNs(phaseNs));
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "the link cannot be measured: " + e.getMessage(), e);
        }
    }

    /** Returns the RTT that the link adds to loopback. */
    public long addedRoundTripNs() {
        return roundTripNs - loopbackRoundTripNs;
    }

    private static long measureLoopbackRttNs(final long durationNs) throws IOException {
        try (DatagramChannel server = openBound(HostPort.loopback().text());
                DatagramChannel client = openConnected(address(server).text())) {
            return measureRttNs(server, client, durationNs);
        }
    }

    private static long measureRate(final DatagramChannel server, final DatagramChannel client, final long durationNs)
            throws IOException {
        final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
        final long startNs = System.nanoTime();
        final long measurementStartNs = startNs + durationNs / 4;
        long lastReceiveNs = startNs;
        long nowNs = startNs;
        long sentCount = 0;
        long receivedCount = 0;
        long measuredCount = 0;
        while (nowNs - startNs < durationNs) {
            if (sentCount - receivedCount < MAX_IN_FLIGHT) {
                message.clear();
                client.write(message);
                sentCount++;
            } else if (nowNs - lastReceiveNs > LOSS_TIMEOUT_NS) {
                // Treat the outstanding datagrams as lost; loss is not measured here.
                receivedCount = sentCount;
            }
            message.clear();
            if (server.receive(message) != null) {
                receivedCount++;
                lastReceiveNs = nowNs;
                measuredCount += nowNs - measurementStartNs > 0 ? 1 : 0;
            }
            nowNs = System.nanoTime();
        }
        if (measuredCount == 0) {
            throw new IOException("no datagram crossed the link");
        }
        return measuredCount * Duration.ofSeconds(1).toNanos() / (nowNs - measurementStartNs);
    }

    private static long measureRttNs(final DatagramChannel server, final DatagramChannel client, final long durationNs)
            throws IOException {
        final long[] samples = new long[MAX_SAMPLES];
        final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
        // Drain the datagrams left by the rate measurement.
        while (server.receive(message) != null) {
            message.clear();
        }
        final long startNs = System.nanoTime();
        int count = 0;
        while (count < MAX_SAMPLES && System.nanoTime() - startNs < durationNs) {
            final long sentNs = System.nanoTime();
            message.clear();
            client.write(message);
            if (!echoAndReceive(server, client, message, sentNs)) {
                continue;
            }
            samples[count++] = System.nanoTime() - sentNs;
        }
        if (count == 0) {
            throw new IOException("no round trip completed");
        }
        // Discard the first quarter as warm-up.
        Arrays.sort(samples, count / 4, count);
        return samples[count / 4 + (count - count / 4) / 2];
    }

    private static boolean echoAndReceive(
            final DatagramChannel server, final DatagramChannel client, final ByteBuffer message, final long sentNs)
            throws IOException {
        boolean isEchoed = false;
        while (System.nanoTime() - sentNs < LOSS_TIMEOUT_NS) {
            message.clear();
            if (!isEchoed) {
                final SocketAddress sourceAddress = server.receive(message);
                if (sourceAddress != null) {
                    message.flip();
                    server.send(message, sourceAddress);
                    isEchoed = true;
                }
            } else if (client.read(message) > 0) {
                return true;
            }
        }
        return false;
    }

    static DatagramChannel openBound(final String address) throws IOException {
        return open(address, true);
    }

    static DatagramChannel openConnected(final String address) throws IOException {
        return open(address, false);
    }

    private static DatagramChannel open(final String address, final boolean isServer) throws IOException {
        final DatagramChannel channel = DatagramChannel.open();
        try {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, BUFFER_BYTES);
            channel.configureBlocking(false);
            final SocketAddress socketAddress = HostPort.parse(address).resolve();
            return isServer ? channel.bind(socketAddress) : channel.connect(socketAddress);
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    static HostPort address(final DatagramChannel channel) throws IOException {
        return HostPort.of((InetSocketAddress) channel.getLocalAddress());
    }
}
