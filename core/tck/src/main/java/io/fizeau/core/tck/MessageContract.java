package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.rig.Await;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckMessages;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of message delivery: all sizes, in order, exactly once, and no spurious messages. */
interface MessageContract extends ContractContext {
    /** The message count of the ordering test. */
    int MAX_MESSAGES = 10_000;

    /** The reduced message count for slow transports. */
    int MIN_MESSAGES = 1_000;

    @Tag(ESSENTIAL)
    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES_WITH_REMOTE)
    default void shouldEchoEverySizeUpToTheMax(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        assertEquals(
                fixture().guarantees(config.clientMode()).maxMessageBytes(),
                endpoint.connection().maxMessageBytes(),
                "maxMessageBytes() of the connection differs from the guarantees");
        for (final int size : TckMessages.sizes(endpoint.connection().maxMessageBytes())) {
            client.roundTrip(endpoint, size);
        }
        assertEquals("", server.stats().violations());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldRefuseAMessageOneByteTooLong(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final int max = endpoint.connection().maxMessageBytes();
        Assumptions.assumeTrue(max < TckMessages.MAX_MESSAGE_BYTES * 2, "the max message length is too large to test");
        assertEquals(SendStatus.TOO_LONG, endpoint.offer(max + 1, TckCommand.ECHO));
        client.roundTrip(endpoint, 100);
        client.awaitPeer(
                "the server to count the echo", endpoint, () -> server.stats().messages() >= 1);
        if (fixture()
                .guarantees(config.clientMode())
                .has(Guarantee.RELIABLE)) { // otherwise the request may have been retransmitted
            assertEquals(1, server.stats().messages(), "part of an oversized message was sent");
        }
        assertEquals("", server.stats().violations());
        assertNull(endpoint.reason(), "an oversized message closed the connection");
    }

    @Tag(ESSENTIAL)
    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES_WITH_REMOTE)
    default void shouldKeepOrderAndContentOverTenThousandMessages(final TckConfig config) {
        final Guarantees guarantees = assumeGuarantees(config);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final long seed = System.nanoTime();
        final Random random = new Random(seed);
        final int lengthRange = Math.min(guarantees.maxMessageBytes(), 2_000) - 32;
        final long startNs = System.nanoTime();
        int sent = 0;
        while (sent < MAX_MESSAGES && (sent < MIN_MESSAGES || System.nanoTime() - startNs < SEND_TIME_BUDGET_NS)) {
            client.send(endpoint, 32 + random.nextInt(lengthRange + 1), TckCommand.SINK);
            sent++;
        }
        final int count = sent;
        if (guarantees.has(Guarantee.RELIABLE)) {
            client.awaitPeer("the delivery of " + count + " messages, seed " + seed, endpoint, () -> {
                final var stats = server.stats();
                assertEquals("", stats.violations(), () -> "seed " + seed);
                return stats.messages() >= count;
            });
            assertEquals(count, server.stats().messages(), () -> "messages delivered, seed " + seed);
        } else {
            client.pollFor(TimeUnit.MILLISECONDS.toNanos(200), endpoint);
        }
        assertEquals("", server.stats().violations(), () -> "seed " + seed);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldDeliverNothingThatWasNotSent(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        for (int i = 0; i < 3; i++) {
            client.roundTrip(endpoint, 40);
        }
        // The server may count a message after the echo has arrived.
        client.awaitPeer(
                "the server to count three messages",
                endpoint,
                () -> server.stats().messages() >= 3);
        client.pollFor(TimeUnit.MILLISECONDS.toNanos(30), endpoint);
        final long sent = endpoint.sentCount(); // more than 3 after retransmissions
        assertTrue(server.stats().messages() <= sent, () -> "sent " + sent + ", but the server has " + server.stats());
        assertTrue(endpoint.delivered() <= sent, () -> "sent " + sent + ", but the client has " + endpoint);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES)
    default void shouldDeliverBatchedMessagesOnceFlushed(final TckConfig config) {

        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config.clientMode(), SendMode.BATCHED);
        final TckEndpoint endpoint = client.connect(server.address());
        for (final int count : new int[] {1, 2, 1_000}) {
            final long before = server.stats().messages();
            int remaining = count;
            while (remaining > 0) {
                client.send(endpoint, 48, TckCommand.SINK);
                remaining--;
                if (remaining > 1) {
                    remaining -= endpoint.fillBatch(48, Math.min(remaining, 100));
                }
            }
            Await.until(
                    "flush to complete",
                    fixture().timeoutNs(),
                    () -> endpoint.connection().flush() == SendStatus.ACCEPTED,
                    () -> client.poll(endpoint),
                    () -> "");
            client.awaitPeer(
                    count + " batched messages",
                    endpoint,
                    () -> server.stats().messages() >= before + requiredDeliveries(config, count));
        }
        assertEquals("", server.stats().violations());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldHaveSentEverythingOnceFlushed(final TckConfig config) {
        fixture().assumeOwnServer();
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final int count = 100; // more than an initial congestion window
        final int length = Math.min(1_000, endpoint.connection().maxMessageBytes());
        for (int i = 0; i < count; i++) {
            client.send(endpoint, length, TckCommand.SINK);
        }
        Await.until(
                "flush to complete",
                fixture().timeoutNs(),
                () -> endpoint.connection().flush() == SendStatus.ACCEPTED,
                () -> client.poll(endpoint),
                () -> "");
        // The client is not polled from here on, so any message that flush left behind is never sent.
        fixture()
                .awaitCondition(
                        count + " flushed messages without another poll",
                        () -> server.stats().messages() >= requiredDeliveries(config, count));
        assertEquals("", server.stats().violations());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldFlushMessagesBatchedInCallbacks(final TckConfig config) {
        fixture().assumeOwnServer();
        final TckServer server = fixture()
                .startLocalServer(
                        config.serverMode(), SendMode.BATCHED, false, fixture().freeAddress(config.serverMode()));
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        final long expected = endpoint.delivered() + requiredDeliveries(config, 100);
        for (int i = 0; i < 100; i++) {
            client.send(endpoint, 40, TckCommand.ECHO);
        }
        client.awaitDelivered("echoes that were batched in callbacks", endpoint, expected);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(CLIENT_MODES)
    default void shouldDeliverWhenTheConnectionAloneIsPolled(final TckConfig config) {
        // On a byte stream, the poll limit counts chunks, each of which may contain any number of messages.
        assumeGuarantees(config, Guarantee.KEEPS_BOUNDARIES);
        Assumptions.assumeTrue(config.clientMode() == ThreadingMode.CALLER, "applies only to caller-driven mode");
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        final int count = 200;
        final long expected = endpoint.delivered() + requiredDeliveries(config, count);
        for (int i = 0; i < count; i++) {
            client.send(endpoint, 40, TckCommand.ECHO);
        }
        endpoint.connection().flush();
        final long[] lastNs = {System.nanoTime()};
        // A back-pressured send may already have polled the node.
        final long[] polled = {endpoint.delivered(), 0};
        Await.until(
                count + " echoes by polling the connection alone",
                fixture().timeoutNs(),
                () -> endpoint.delivered() >= expected,
                () -> {
                    final int work = endpoint.connection().poll(3);
                    assertTrue(work <= 3, "poll(3) delivered " + work);
                    polled[0] += work;
                    if (System.nanoTime() - lastNs[0] > TimeUnit.MILLISECONDS.toNanos(50)) {
                        lastNs[0] = System.nanoTime();
                        final long before = endpoint.delivered();
                        client.node().poll(1);
                        polled[1] += endpoint.delivered() - before;
                    }
                    return work;
                },
                () -> "; " + endpoint);
        assertEquals(
                endpoint.delivered(),
                polled[0] + polled[1],
                "the result of poll differs from the number of delivered messages");
    }
}
