package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.settings.SendMode;
import io.fizeau.core.tck.rig.InjectedHandlerException;
import io.fizeau.core.tck.rig.LocalTckServer;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of callbacks: what a handler may do, and the isolation of a handler that throws. */
interface HandlerContract extends ContractContext {
    /** The message count of the concurrent send test. */
    int MAX_MESSAGES = 5_000;

    /** The reduced message count for slow transports. */
    int MIN_MESSAGES = 500;

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    @Advisory
    default void shouldCloseOnlyTheConnectionWhoseHandlerThrows(final TckConfig config) {
        fixture().assumeOwnServer();
        final LocalTckServer server = startLocalServer(config, false);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint failing = client.connect(server.address());
        client.roundTrip(failing, 40);
        final TckEndpoint other = client.connect(server.address());
        client.roundTrip(other, 40);
        client.send(failing, 40, TckCommand.THROW);
        client.awaitPeer(
                "onClosed(FAILED) on the side whose handler threw",
                failing,
                () -> !server.stats().closeReasons().isEmpty());
        assertEquals(CloseReason.FAILED, server.stats().closeReasons().get(0));
        assertErrorHandlerWasNotified();
        client.roundTrip(other, 40);
        assertEquals(1, server.stats().closeReasons().size(), "connections closed");
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    @Advisory
    default void shouldCloseOnlyTheClientConnectionWhoseHandlerThrows(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint other = client.connect(server.address());
        client.roundTrip(other, 40);
        final TckEndpoint failing =
                client.connect(server.address(), client.newEndpoint().onReceive(TckCommand.THROW));
        client.send(failing, 40, TckCommand.ECHO);
        client.await("onClosed(FAILED) on the side whose handler threw", failing, () -> failing.reason() != null);
        assertEquals(CloseReason.FAILED, failing.reason());
        assertErrorHandlerWasNotified();
        client.roundTrip(other, 40);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldSendFromInsideOnOpen(final TckConfig config) {
        final int required = requiredDeliveries(config, assumeGuarantees(config).has(Guarantee.DUPLEX) ? 2 : 1);
        if (!fixture().isClientOnly()) {
            assumeGuarantees(config, Guarantee.DUPLEX);
        }
        final LocalTckServer server = startLocalServer(config, true);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint =
                client.connect(server.address(), client.newEndpoint().withGreeting(true));
        client.await(
                "the server's greeting and the echo of the client's greeting",
                endpoint,
                () -> endpoint.delivered() >= required);
        // The server may count the message after the echo has arrived.
        client.awaitPeer(
                "the greeting that was echoed", endpoint, () -> server.stats().messages() == 1);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldLetAHandlerCloseFromInsideACallback(final TckConfig config) {
        final LocalTckServer server = startLocalServer(config, false);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint other = client.connect(server.address());
        client.roundTrip(other, 40);
        final TckEndpoint closing =
                client.connect(server.address(), client.newEndpoint().onReceive(TckCommand.CLOSE));
        client.send(closing, 40, TckCommand.ECHO);
        client.await("onClosed(LOCAL) on the client whose handler closed", closing, () -> closing.reason() != null);
        assertEquals(CloseReason.LOCAL, closing.reason());
        if (!fixture().isClientOnly()) {
            final TckEndpoint closed = client.connect(server.address());
            client.send(closed, 40, TckCommand.CLOSE);
            client.awaitPeer(
                    "onClosed(LOCAL) on the server whose handler closed",
                    closed,
                    () -> server.stats().closeReasons().contains(CloseReason.LOCAL));
        }
        client.roundTrip(other, 40);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(ALL_MODES)
    default void shouldDeliverWhileAnotherThreadSends(final TckConfig config) {
        final Guarantees guarantees =
                fixture().isClientOnly() ? assumeGuarantees(config) : assumeGuarantees(config, Guarantee.DUPLEX);
        Assumptions.assumeTrue(guarantees.ioModel().allowsConcurrentSend(), "one thread sends and delivers");
        final boolean isReliable = guarantees.has(Guarantee.RELIABLE);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        final AtomicReference<@Nullable Throwable> thrown = new AtomicReference<>();
        // Published before the last send, so that the polling thread never blocks for an extra message.
        final AtomicLong count = new AtomicLong(Long.MAX_VALUE);
        final Thread sender = fixture().newThread(() -> {
            try {
                final long startNs = System.nanoTime();
                for (int i = 1; i <= count.get(); i++) {
                    if (i == MAX_MESSAGES || (i >= MIN_MESSAGES && System.nanoTime() - startNs > SEND_TIME_BUDGET_NS)) {
                        count.set(i);
                    }
                    fixture().awaitCondition("a send to be accepted", () -> isAccepted(endpoint));
                }
                fixture().awaitCondition("flush", () -> endpoint.connection().flush() == SendStatus.ACCEPTED);
            } catch (final RuntimeException | AssertionError e) {
                thrown.set(e);
            }
        });
        sender.start();
        client.awaitWithoutFlush(
                "echoes while another thread sends",
                endpoint,
                true,
                () -> (isReliable ? endpoint.delivered() >= count.get() : endpoint.delivered() > 0 && !sender.isAlive())
                        || thrown.get() != null);
        assertEquals(null, thrown.get());
        assertEquals("", server.stats().violations());
    }

    private LocalTckServer startLocalServer(final TckConfig config, final boolean sendsGreeting) {
        return fixture()
                .startLocalServer(
                        config.serverMode(),
                        SendMode.EACH,
                        sendsGreeting,
                        fixture().freeAddress(config.serverMode()));
    }

    private static boolean isAccepted(final TckEndpoint endpoint) {
        return switch (endpoint.offer(100, TckCommand.ECHO)) {
            case ACCEPTED -> true;
            case BACK_PRESSURED -> false;
            default -> throw new AssertionError("send failed; " + endpoint);
        };
    }

    private void assertErrorHandlerWasNotified() {
        fixture()
                .awaitCondition(
                        "the error handler to receive the handler's exception",
                        () -> fixture().errors().stream().anyMatch(HandlerContract::isInjected));
        assertTrue(fixture().errors().size() < 10, "the error handler is notified repeatedly");
    }

    private static boolean isInjected(final Throwable error) {
        return error instanceof InjectedHandlerException || error.getCause() instanceof InjectedHandlerException;
    }
}
