package io.fizeau.transports.link;

import io.fizeau.core.error.NextStep;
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
    private static final long MAX_DURATION_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long FIRST_RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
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
                        NextStep.FAIL_RUN, "no datagram sent through the link came back: check for a firewall");
            }
        } catch (final IOException e) {
            throw new TransportException(NextStep.FAIL_RUN, "the link cannot be used: " + e.getMessage(), e);
        }
        link.apply(Impairment.NONE);
    }

    private static int runRoundTrips(final DatagramChannel server, final DatagramChannel client) throws IOException {
        final ByteBuffer message = ByteBuffer.allocateDirect(DATAGRAM_BYTES);
        final long startNs = System.nanoTime();
        int sent = 0;
        int received = 0;
        long elapsedNs = 0;
        while (received < ROUND_TRIPS && elapsedNs < (received == 0 ? FIRST_RESPONSE_TIMEOUT_NS : MAX_DURATION_NS)) {
            // Keep a few datagrams in flight.
            if (sent - received < MAX_IN_FLIGHT) {
                message.clear();
                client.write(message);
                sent++;
            }
            received += echoOnce(server, client, message);
            elapsedNs = System.nanoTime() - startNs;
        }
        // Drain, because datagrams in flight would count towards the next schedule.
        final long drainStartNs = System.nanoTime();
        while (received < sent && System.nanoTime() - drainStartNs < DRAIN_TIMEOUT_NS) {
            received += echoOnce(server, client, message);
        }
        return received;
    }

    /** Echoes at most one datagram and returns the number of responses received, 0 or 1. */
    private static int echoOnce(final DatagramChannel server, final DatagramChannel client, final ByteBuffer message)
            throws IOException {
        message.clear();
        final SocketAddress from = server.receive(message);
        if (from != null) {
            message.flip();
            server.send(message, from);
        }
        message.clear();
        return client.read(message) > 0 ? 1 : 0;
    }
}
