package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.tck.rig.FloodSender;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of back pressure and RETRY: a peer that does not read causes neither unbounded memory use nor loss. */
interface FlowControlContract extends ContractContext {
    /** A message length that fills buffers quickly. */
    int FLOOD_BYTES = 4_096;

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES_WITH_REMOTE)
    default void shouldApplyBackPressureWhilePeerDoesNotRead(final TckConfig config) {
        fixture().assumeOwnServer();
        final Guarantees guarantees = assumeGuarantees(config, Guarantee.FLOW_CONTROLLED, Guarantee.RELIABLE);
        final TckServer server = fixture().startServer(config);
        server.setPaused(true);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final FloodSender flood = newFlood(client, guarantees, endpoint, TckCommand.SINK);
        flood.run(() -> server.stats().retries() > 0);
        assertEquals(0, server.stats().messages(), "messages consumed by a handler that returns RETRY");
        server.setPaused(false);
        final long sent = flood.finish();
        client.awaitPeer("delivery after the peer resumed reading: " + sent + " messages", endpoint, () -> {
            assertEquals("", server.stats().violations());
            return server.stats().messages() >= sent;
        });
        assertEquals(sent, server.stats().messages());
        assertTrue(server.stats().retries() > 0, "the handler never returned RETRY");
    }

    @Tag(ESSENTIAL)
    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES_WITH_REMOTE)
    default void shouldNeitherDropNorDeadlockAnEchoUnderBackPressure(final TckConfig config) {
        final Guarantees guarantees =
                assumeGuarantees(config, Guarantee.FLOW_CONTROLLED, Guarantee.RELIABLE, Guarantee.DUPLEX);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final AtomicBoolean isPaused = new AtomicBoolean(true);
        final TckEndpoint endpoint = client.connect(server.address(), client.newEndpoint(isPaused::get));
        final FloodSender flood = newFlood(client, guarantees, endpoint, TckCommand.ECHO);
        flood.run(() -> endpoint.retries() > 0);
        isPaused.set(false);
        final long sent = flood.finish();
        client.awaitDelivered(sent + " echoes", endpoint, sent);
        assertEquals("", server.stats().violations());
        assertEquals(sent, endpoint.delivered());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES_WITH_REMOTE)
    default void shouldRedeliverSameMessageAfterRetry(final TckConfig config) {
        final boolean isReliable = assumeGuarantees(config).has(Guarantee.RELIABLE);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint =
                client.connect(server.address(), client.newEndpoint().onReceive(TckCommand.RETRY_THEN_ECHO));
        final int count = 60;
        final int lengthRange =
                Math.min(fixture().guarantees(config.clientMode()).maxMessageBytes(), 5_000) - 32;
        for (int i = 0; i < count; i++) {
            final int length = 32 + (i * 997) % lengthRange;
            if (isReliable) {
                client.send(endpoint, length, TckCommand.RETRY_THEN_ECHO);
            } else {
                client.roundTrip(endpoint, length, TckCommand.RETRY_THEN_ECHO); // it may drop messages during a retry
            }
        }
        client.awaitDelivered(count + " echoes, each retried on both sides", endpoint, count);
        assertEquals("", server.stats().violations());
        final long retries = (long) count * TckEndpoint.RETRIES;
        assertTrue(fixture().isClientOnly() || server.stats().retries() >= retries, "too few deliveries after RETRY");
        assertEquals(
                retries,
                isReliable ? endpoint.retries() : Math.min(retries, endpoint.retries()),
                "redeliveries after RETRY on the client");
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(CLIENT_MODES)
    default void shouldWakeBlockedSendWhenAnotherThreadCloses(final TckConfig config) {
        final Guarantees guarantees = assumeGuarantees(config, Guarantee.FLOW_CONTROLLED);
        Assumptions.assumeTrue(guarantees.ioModel().isThreadPerConnection(), "its sends do not block");
        final TckServer server = fixture().startServer(config);
        server.setPaused(true);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final FloodSender flood = newFlood(client, guarantees, endpoint, TckCommand.SINK);
        flood.run(() -> server.stats().retries() > 0);
        endpoint.connection().close();
        flood.awaitStopped(); // also if the sender was not blocked in send at the time of the close
        assertEquals(SendStatus.CLOSED, flood.lastStatus());
    }

    private FloodSender newFlood(
            final TckClient client, final Guarantees guarantees, final TckEndpoint endpoint, final TckCommand command) {
        final int length = Math.min(FLOOD_BYTES, guarantees.maxMessageBytes());
        return new FloodSender(fixture(), client, guarantees, endpoint, length, command, maxBufferedBytes());
    }
}
