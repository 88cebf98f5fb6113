package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.SendMode;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.rig.Await;
import io.fizeau.core.tck.rig.LocalTckServer;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.WireProtocol;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of opening and closing nodes, listeners and connections, in any order. */
interface LifecycleContract extends ContractContext {
    /** Connects in all configurations concurrently, because each attempt may take the full connect timeout. */
    @Test
    default void shouldReportUnreachableWithoutListener() {
        fixture().assumeStoppableServer();
        final Map<TckEndpoint, TckClient> endpoints = new LinkedHashMap<>();
        for (final TckConfig config : pairedModes().toList()) {
            assumeGuarantees(config, Guarantee.CONNECTED);
            final LocalTckServer closedServer = fixture()
                    .startLocalServer(
                            config.serverMode(),
                            SendMode.EACH,
                            false,
                            ReleasedPorts.assign(fixture().freeAddress(config.serverMode())));
            if (fixture().hasManagedProcess()) {
                closedServer.close();
            } else {
                closedServer.closeListener();
            }
            final TckClient client = fixture().openClient(config);
            for (final Address address : List.of(unboundAddress(config), closedServer.address())) {
                final TckEndpoint endpoint = client.newEndpoint();
                client.startConnect(address, endpoint);
                endpoints.put(endpoint, client);
            }
        }
        for (final TckEndpoint endpoint : endpoints.keySet()) {
            Await.until(
                    "onClosed of a connection to an unbound address",
                    2 * fixture().timeoutNs(),
                    () -> endpoint.reason() != null,
                    () -> endpoints.entrySet().stream()
                            .mapToInt(entry -> entry.getValue().poll(entry.getKey()))
                            .sum(),
                    () -> "; " + endpoint);
            assertEquals(CloseReason.UNREACHABLE, endpoint.reason());
            assertEquals(CloseReason.UNREACHABLE, endpoint.connection().closeReason());
            assertEquals(SendStatus.CLOSED, endpoint.offer(40, TckCommand.SINK));
            assertTrue(!endpoint.isOpened(), "a connection to an unbound address opened");
        }
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(CLIENT_MODES)
    default void shouldRefuseToSendBeforeItIsOpen(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.newEndpoint();
        client.startConnect(server.address(), endpoint);
        final SendStatus status = endpoint.offer(40, TckCommand.ECHO);
        if (endpoint.connection().state()
                == ConnectionState.CONNECTING) { // states only advance, so it was CONNECTING during the send
            assertEquals(SendStatus.NOT_CONNECTED, status);
        } else {
            assertTrue(
                    status == SendStatus.NOT_CONNECTED || status == SendStatus.ACCEPTED,
                    () -> "send on an opening connection returned " + status);
        }
        client.awaitOpen(endpoint);
        client.roundTrip(endpoint, 40);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldRefuseToSendOnceClosed(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        final Connection connection = endpoint.connection();
        connection.close();
        assertEquals(SendStatus.CLOSED, endpoint.offer(40, TckCommand.SINK));
        assertEquals(SendStatus.CLOSED, connection.flush());
        assertEquals(0, connection.poll(1));
        client.await("onClosed after close", endpoint, () -> endpoint.reason() != null);
        assertEquals(CloseReason.LOCAL, endpoint.reason());
        assertEquals(ConnectionState.CLOSED, connection.state());
        assertEquals(CloseReason.LOCAL, connection.closeReason());
        assertNotNull(connection.remoteAddress().text());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(SERVER_MODES)
    @Advisory
    default void shouldReportAddressInUse(final TckConfig config) {
        fixture().assumeStoppableServer();
        final TckServer server = fixture().startServer(config);
        final Address address = server.address();
        final TransportException thrown = assertThrows(
                TransportException.class,
                () -> fixture().startLocalServer(config.serverMode(), SendMode.EACH, false, address));
        final String name = address instanceof HostPort hostPort ? String.valueOf(hostPort.port()) : address.text();
        assertTrue(
                String.valueOf(thrown.getMessage()).contains(name),
                () -> "the message does not name " + address.text() + ": " + thrown.getMessage());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldCloseIdempotently(final TckConfig config) {
        final LocalTckServer server = fixture()
                .startLocalServer(
                        config.serverMode(), SendMode.EACH, false, fixture().freeAddress(config.serverMode()));
        final TckClient client = fixture().openClient(config);
        final TckEndpoint first = client.connect(server.address());
        final TckEndpoint second = client.connect(server.address());
        client.roundTrip(first, 40);
        client.roundTrip(second, 40);
        first.connection().close();
        first.connection().close();
        client.roundTrip(second, 40);
        server.closeListener();
        server.closeListener();
        client.roundTrip(second, 40);
        client.close();
        client.close();
        second.connection().close();
        assertEquals(0, client.node().poll(1), "the work count of a closed node");
        server.close();
        server.close();
        server.closeListener();
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    default void shouldCallOnClosedOnceAndLast(final TckConfig config) {
        final LocalTckServer server = fixture()
                .startLocalServer(
                        config.serverMode(), SendMode.EACH, false, fixture().freeAddress(config.serverMode()));
        final TckClient client = fixture().openClient(config);
        final TckEndpoint closed = client.connect(server.address());
        final TckEndpoint open = client.connect(server.address());
        client.roundTrip(closed, 40);
        client.roundTrip(open, 40);
        for (int i = 0; i < 200; i++) {
            client.send(closed, 200, TckCommand.ECHO);
        }
        closed.connection().close();
        client.await("onClosed after close", closed, () -> closed.reason() != null);
        assertEquals(CloseReason.LOCAL, closed.reason());
        client.pollFor(5_000_000, open);
        client.roundTrip(open, 40);
        client.close();
        assertEquals(CloseReason.LOCAL, open.reason(), "onClosed after the node was closed");
        server.close();
        for (final TckEndpoint endpoint : server.endpoints()) {
            assertNotNull(endpoint.reason(), "no onClosed at " + endpoint);
        }
        fixture().violations().check();
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    @Advisory
    default void shouldRestartAtTheSameAddress(final TckConfig config) {
        Address address = fixture().freeAddress(config.serverMode());
        for (int i = 0; i < 3; i++) {
            final LocalTckServer server =
                    fixture().startLocalServer(config.serverMode(), SendMode.EACH, false, address);
            address = server.address();
            final TckClient client = fixture().openClient(config);
            client.roundTrip(client.connect(address), 40);
            server.close();
            client.close();
        }
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES)
    @Advisory
    default void shouldKeepConnectionsWhenTheListenerCloses(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        server.closeListener();
        client.roundTrip(endpoint, 40);
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(CLIENT_MODES)
    default void shouldWakeAThreadThatPollsWhenItsConnectionCloses(final TckConfig config) {
        Assumptions.assumeTrue(config.clientMode() == ThreadingMode.CALLER, "applies only to caller-driven mode");
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        final AtomicLong polls = new AtomicLong();
        final Thread poller = fixture().newThread(() -> {
            while (endpoint.connection().state() != ConnectionState.CLOSED) {
                polls.incrementAndGet();
                client.poll(endpoint);
            }
        });
        poller.start();
        awaitPolling(poller, polls);
        endpoint.connection().close();
        fixture().awaitCondition("the return of a poll of a closed connection", () -> !poller.isAlive());
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(CLIENT_MODES)
    default void shouldWakeBlockedThreadsWhenNodeCloses(final TckConfig config) {
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(server.address());
        client.roundTrip(endpoint, 40);
        final AtomicLong polls = new AtomicLong();
        final Thread poller = fixture().newThread(() -> {
            while (endpoint.connection().state() != ConnectionState.CLOSED) {
                polls.incrementAndGet();
                if (client.poll(endpoint) == 0) {
                    Thread.onSpinWait();
                }
            }
        });
        poller.start();
        awaitPolling(poller, polls);
        client.close();
        fixture().awaitCondition("the return of a poll of a closed node", () -> !poller.isAlive());
        assertEquals(CloseReason.LOCAL, endpoint.reason());
    }

    /** Waits until the thread is polling. On a loaded host, it may not be scheduled for a long time. */
    private void awaitPolling(final Thread poller, final AtomicLong polls) {
        fixture().awaitCondition("a first poll of the other thread", () -> polls.get() > 0 || !poller.isAlive());
        Await.runFor(20_000_000, () -> 0);
        assertTrue(poller.isAlive(), "a poll threw, or the connection closed by itself");
    }

    private Address unboundAddress(final TckConfig config) {
        final TckServer server = fixture()
                .startLocalServer(
                        config.serverMode(),
                        SendMode.EACH,
                        false,
                        ReleasedPorts.assign(fixture().freeAddress(config.serverMode())));
        final Address address = server.address();
        server.close();
        return address;
    }

    /** Otherwise a transport over TCP would not get the congestion control of the rows that it is compared with. */
    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(SERVER_MODES)
    @Tag(ESSENTIAL)
    default void shouldListenWithTheDeclaredWireProtocol(final TckConfig config) {
        final WireProtocol declared = fixture().wireProtocol();
        if (fixture().startServer(config).address() instanceof HostPort address) {
            fixture()
                    .awaitCondition(
                            "a socket of the declared wire protocol " + declared + " at " + address.text(),
                            () -> isListening(declared, address.resolve()));
        } else {
            assertTrue(
                    declared == WireProtocol.OTHER || declared == WireProtocol.AERON,
                    "declares the wire protocol " + declared + ", but does not listen at a host and port");
        }
    }

    private static boolean isListening(final WireProtocol protocol, final InetSocketAddress address) {
        return switch (protocol) {
            case TCP -> acceptsTcp(address);
            case UDP, AERON -> isUdpPortInUse(address);
            case OTHER -> !acceptsTcp(address) && !isUdpPortInUse(address);
        };
    }

    private static boolean acceptsTcp(final InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private static boolean isUdpPortInUse(final InetSocketAddress address) {
        try (DatagramSocket socket = new DatagramSocket(address)) {
            return !socket.isBound();
        } catch (final IOException e) {
            return true;
        }
    }
}
