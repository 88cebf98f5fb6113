package io.fizeau.core.tck;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.tck.rig.TckClient;
import io.fizeau.core.tck.rig.TckCommand;
import io.fizeau.core.tck.rig.TckConfig;
import io.fizeau.core.tck.rig.TckEndpoint;
import io.fizeau.core.tck.rig.TckServer;
import io.fizeau.core.transport.Guarantee;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The contract of a node with many connections, including one from a peer that violates the protocol. */
interface MultiConnectionContract extends ContractContext {
    /** The number of concurrent connection attempts. */
    int CONNECT_BATCH_SIZE = 8;

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(PAIRED_MODES_WITH_REMOTE)
    default void shouldServeManyConnectionsOfOneNode(final TckConfig config) {
        final boolean isReliable = assumeGuarantees(config).has(Guarantee.RELIABLE);
        final TckServer server = fixture().startServer(config);
        final TckClient client = fixture().openClient(config);
        final List<TckEndpoint> endpoints = new ArrayList<>();
        for (int i = 0; i < connectionCount(); i++) {
            final TckEndpoint endpoint = client.newEndpoint();
            client.startConnect(server.address(), endpoint);
            endpoints.add(endpoint);
            // Limit concurrent handshakes, which would otherwise time out on a loaded host.
            if (endpoints.size() % CONNECT_BATCH_SIZE == 0) {
                endpoints.forEach(client::awaitOpen);
            }
        }
        endpoints.forEach(client::awaitOpen);
        final int rounds = 10;
        for (int round = 0; round < rounds; round++) {
            for (final TckEndpoint endpoint : endpoints) {
                if (isReliable) {
                    client.send(endpoint, 64, TckCommand.ECHO);
                    endpoint.connection().flush();
                } else {
                    client.roundTrip(endpoint, 64);
                }
            }
        }
        for (final TckEndpoint endpoint : endpoints) {
            client.awaitDelivered(rounds + " echoes on each connection", endpoint, rounds);
        }
        if (fixture().isClientOnly()) {
            return;
        }
        // The server may count a connection after it has served it.
        client.awaitPeer(
                "acceptedCount() to count " + endpoints.size() + " connections",
                endpoints.get(0),
                () -> server.stats().accepted() >= endpoints.size());
        assertEquals("", server.stats().violations());
        assertEquals(endpoints.size(), server.stats().opened(), "connections opened on the server");
        assertEquals(endpoints.size(), server.stats().accepted(), "acceptedCount()");
        assertEquals(0, server.stats().rejected(), "rejectedCount()");
    }

    @ParameterizedTest(name = DISPLAY_NAME)
    @MethodSource(SERVER_MODES)
    default void shouldCloseAndCountAConnectionThatSendsGarbage(final TckConfig config) throws IOException {
        // A plain byte stream has no invalid input.
        assumeGuarantees(config, Guarantee.KEEPS_BOUNDARIES, Guarantee.REJECTS_GARBAGE);
        final TckServer server = fixture().startServer(config);
        Assumptions.assumeTrue(server.address() instanceof HostPort, "the address is not a host and port");
        final HostPort address = (HostPort) server.address();
        final TckClient client = fixture().openClient(config);
        final TckEndpoint endpoint = client.connect(address);
        client.roundTrip(endpoint, 40);
        final byte[] negative = new byte[256];
        Arrays.fill(negative, (byte) 0xff);
        final byte[] huge = new byte[256];
        Arrays.fill(huge, (byte) 0x7f);
        final byte[] http = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
        long rejected = 0;
        for (final byte[] garbage : List.of(negative, huge, http)) {
            try (Socket socket = new Socket()) {
                final boolean isConnected = isConnected(socket, address);
                Assumptions.assumeTrue(isConnected || rejected > 0, "no TCP listener at " + address.text());
                assertTrue(isConnected, "the listener stopped accepting after it had received garbage");
                socket.setSoTimeout(10_000);
                socket.getOutputStream().write(garbage);
                final long expectedCount = ++rejected;
                client.awaitPeer(
                        "rejectedCount() to count garbage " + expectedCount,
                        endpoint,
                        () -> server.stats().rejected() >= expectedCount);
                assertEquals(-1, readOrReset(socket), "the connection that sent garbage is not closed");
            }
            client.roundTrip(endpoint, 40);
        }
        assertEquals(rejected, server.stats().rejected());
        client.awaitPeer(
                "onClosed of the rejected connections that had opened",
                endpoint,
                () -> server.stats().closeReasons().size() == server.stats().opened() - 1);
    }

    private static boolean isConnected(final Socket socket, final HostPort address) {
        try {
            socket.connect(new InetSocketAddress(address.host(), address.port()), 1_000);
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    private static int readOrReset(final Socket socket) throws IOException {
        try {
            int read = socket.getInputStream().read();
            while (read >= 0) { // a protocol error response is fine if the connection then closes
                read = socket.getInputStream().read();
            }
            return read;
        } catch (final SocketException e) {
            return -1;
        }
    }
}
