package io.fizeau.transports.link;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.impair.Impairment;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;

/**
 * Echoes datagrams through a new link, so that its relay is JIT-compiled before measurement; a cold relay delays the
 * first packets by tens of milliseconds. Also verifies connectivity. Stateless.
 */
public final class LinkWarmUp {
    private static final Impairment DELAY = Impairment.parse("delay=50us");
    private static final int DATAGRAM_BYTES = 64;
    private static final int ROUND_TRIPS = 6_000;
    private static final int MAX_IN_FLIGHT = 8;
    private static final int NO_RESPONSE = -1;
    private static final long MAX_DURATION_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FIRST_RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    /**
     * The time after the last send at which another datagram is sent regardless of the window, because all datagrams in
     * flight may have been lost.
     */
    private static final long PROBE_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(50);

    /** The timeout for the datagrams still in flight at the end. */
    private static final long DRAIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private LinkWarmUp() {}

    /**
     * Warms the link up, normally for at most half a second, and returns it.
     *
     * @param link an unused link; afterwards it has no impairment and zeroed counters.
     * @throws TransportException if no datagram returns. The link is then closed.
     */
    public static <L extends Link> L run(final L link) {
        try {
            sendThrough(link);
            return link;
        } catch (final RuntimeException | Error e) {
            link.close();
            throw e;
        }
    }

    private static void sendThrough(final Link link) {
        link.apply(DELAY);
        try (DatagramChannel server = LinkSpeed.openBound(link.serverBindAddress());
                DatagramChannel client = LinkSpeed.openConnected(
                        link.routeTo(LinkSpeed.address(server)).text())) {
            if (runRoundTrips(server, client) == 0) {
                throw new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "no datagram sent through the link came back: check for a firewall");
            }
        } catch (final IOException e) {
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK, "the link cannot be used: " + e.getMessage(), e);
        }
        link.apply(Impairment.NONE);
    }

    /**
     * Runs the round trips, waits until the link is empty, and returns the number of responses. The link preserves
     * order, so a response proves that no earlier datagram is still in flight.
     */
    static int runRoundTrips(final DatagramChannel server, final DatagramChannel client) throws IOException {
        final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
        final long startNs = System.nanoTime();
        long lastSendNs = startNs;
        long drainStartNs = startNs;
        boolean isDraining = false;
        int sentCount = 0;
        int completedCount = 0; // returned or lost
        int receivedCount = 0;
        while (true) {
            final long nowNs = System.nanoTime();
            if (!isDraining) {
                isDraining = receivedCount >= ROUND_TRIPS
                        || nowNs - startNs >= (receivedCount == 0 ? FIRST_RESPONSE_TIMEOUT_NS : MAX_DURATION_NS);
                drainStartNs = nowNs;
            }
            // Drain the link, because datagrams in flight would be counted under the next impairment.
            if (isDraining
                    && (receivedCount == 0
                            || completedCount == sentCount
                            || nowNs - drainStartNs >= DRAIN_TIMEOUT_NS)) {
                return receivedCount;
            }
            if ((!isDraining && sentCount - completedCount < MAX_IN_FLIGHT) || nowNs - lastSendNs >= PROBE_TIMEOUT_NS) {
                client.write(message.clear().putInt(0, sentCount));
                sentCount++;
                lastSendNs = nowNs;
            }
            final int sequence = echoOnce(server, client, message);
            if (sequence != NO_RESPONSE) {
                completedCount = Math.max(completedCount, sequence + 1);
                receivedCount++;
            }
        }
    }

    /** Echoes at most one datagram and returns the sequence number of a response, or {@link #NO_RESPONSE}. */
    private static int echoOnce(final DatagramChannel server, final DatagramChannel client, final ByteBuffer message)
            throws IOException {
        message.clear();
        final SocketAddress sourceAddress = server.receive(message);
        if (sourceAddress != null) {
            message.flip();
            server.send(message, sourceAddress);
        }
        message.clear();
        return client.read(message) > 0 ? message.getInt(0) : NO_RESPONSE;
    }
}
