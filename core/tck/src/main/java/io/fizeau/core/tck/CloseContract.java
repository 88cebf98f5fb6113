package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.Connections;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of a graceful close: all accepted messages are delivered, or the caller learns that they may not be. */
interface CloseContract extends ContractContext {
    /** A message count that exceeds the window and buffers of every datagram transport. */
    int IN_FLIGHT = 500;

    /** A message length that requires segmentation if datagrams are small. */
    int IN_FLIGHT_BYTES = 1_500;

    /** The message count on a lossy link, where the simplest protocols need an RTO for each loss. */
    int LOSSY_IN_FLIGHT = 100;

    /** The number of echoed messages. The responses must fit the socket buffers, or a blocking send would deadlock. */
    int ECHOED_COUNT = 20;

    /** The responses stay unread, so a plain close would make TCP reset the connection and discard unsent data. */
    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES_WITH_REMOTE)
    default void shouldDeliverEverythingBeforeItClosesGracefully(final TckConfig config) {
        fixture().assumeOwnServer();
        assumeGuarantees(config, Guarantee.RELIABLE);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        closeWithMessagesInFlight(client, client.connect(server.address()), server, IN_FLIGHT);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldDeliverEverythingBeforeItClosesGracefullyDespiteLoss(final TckConfig config) {
        fixture().assumeOwnServer();
        assumeGuarantees(config, Guarantee.RELIABLE);
        Assumptions.assumeTrue(fixture().wireProtocol().usesDatagrams(), "sends no datagrams that could be lost");
        final TckServer server = fixture().startServer(config);
        Assumptions.assumeTrue(server.address() instanceof HostPort, "its datagrams cannot be relayed");
        final TckClient client = fixture().openClient(config);
        closeWithMessagesInFlight(
                client, client.connect(fixture().startLossyRelay(server.address())), server, LOSSY_IN_FLIGHT);
    }

    /**
     * A transport may report messages as delivered before the handler consumes them, but must then still pass them on.
     */
    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldPassDeliveredMessagesToHandlerAfterSenderCloses(final TckConfig config) {
        assumeGuarantees(config, Guarantee.RELIABLE, Guarantee.FLOW_CONTROLLED);
        final TckServer server = fixture().startServer(config);
        server.setPaused(true);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        int sent = 0;
        while (sent < 20 && endpoint.offer(64, TckCommand.SINK) == SendStatus.ACCEPTED) {
            sent++;
        }
        final int count = sent;
        final boolean isDelivered =
                Connections.closeGracefully(client.node(), endpoint.connection(), Duration.ofMillis(300));
        client.close();
        if (isDelivered) {
            final long retriesBefore = server.stats().retries();
            fixture()
                    .awaitCondition(
                            "a redelivery after the sender has closed",
                            () -> server.stats().retries() > retriesBefore + 2);
        }
        server.setPaused(false);
        if (isDelivered) {
            awaitAll(server, count);
        }
    }

    private void closeWithMessagesInFlight(
            final TckClient client, final TckEndpoint endpoint, final TckServer server, final int count) {
        final int length = Math.min(IN_FLIGHT_BYTES, endpoint.connection().maxMessageBytes());
        for (int i = 0; i < count; i++) {
            client.send(endpoint, length, i < ECHOED_COUNT ? TckCommand.ECHO : TckCommand.SINK);
        }
        assertTrue(
                Connections.closeGracefully(
                        client.node(),
                        endpoint.connection(),
                        Duration.ofNanos(fixture().timeoutNs())),
                () -> "a graceful close did not deliver everything in time: "
                        + server.stats().messages() + " of " + count + " messages");
        client.close();
        awaitAll(server, count);
    }

    private void awaitAll(final TckServer server, final int count) {
        fixture()
                .awaitCondition(
                        count + " messages that were delivered before the close",
                        () -> server.stats().messages() >= count);
        assertEquals(count, server.stats().messages());
        assertEquals("", server.stats().violations());
    }
}
