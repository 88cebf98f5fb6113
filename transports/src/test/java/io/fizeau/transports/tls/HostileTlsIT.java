package io.fizeau.transports.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.keys.TestKeys;
import io.fizeau.transports.tls.engine.TlsContexts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that invalid TLS peers are rejected, counted and reported in one line by the rejecting side, without affecting
 * other peers.
 */
@Timeout(60)
@Tag("ci")
class HostileTlsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Path TRUSTED_KEYS = TestKeys.directory();
    private static final byte[] OVERSIZED_HELLO_RECORD = {22, 3, 1, 0x40, 0, 1, (byte) 0xff, (byte) 0xff, (byte) 0xff};

    static Stream<String> transports() {
        return Stream.of(
                "tls-nio?",
                "tls-nio?threading=internal&provider=conscrypt&",
                "tls-blocking?",
                "tls-blocking?provider=conscrypt&");
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAServerWhoseCertificateIsNotTrusted(final String transport) {
        try (EchoServer server = new EchoServer(transport + "keys=" + TRUSTED_KEYS);
                EchoClient validClient =
                        new EchoClient(transport + "keys=" + TRUSTED_KEYS, server.address()).awaitOpen();
                RejectedClient client =
                        new RejectedClient(transport + "keys=" + TestKeys.foreign(), server.address())) {
            assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertOneLine(client.errorMessages(), "is not trusted");
            assertRejected(server, 1, "");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAServerWhoseCertificateHasExpired(final String transport) {
        try (EchoServer server = new EchoServer(transport + "keys=" + TestKeys.expired());
                RejectedClient client =
                        new RejectedClient(transport + "keys=" + TestKeys.expired(), server.address())) {
            assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertOneLine(client.errorMessages(), "expired on");
            assertRejected(server, 1, "");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAClientWhoseCertificateIsNotTrusted(final String transport) {
        assertClientRejected(
                transport, "clientAuth=true&keys=" + TestKeys.trusting(TestKeys.foreign()), "is not trusted");
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAClientWhoseCertificateHasExpired(final String transport) {
        assertClientRejected(transport, "clientAuth=true&keys=" + TestKeys.trusting(TestKeys.expired()), "expired on");
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectClientWithoutCertificateUnderMutualTls(final String transport) {
        assertClientRejected(transport, "keys=" + TRUSTED_KEYS, "it presented no certificate");
    }

    private static void assertClientRejected(final String transport, final String clientOptions, final String reason) {
        final String mutual = transport + "clientAuth=true&keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(mutual);
                EchoClient validClient = new EchoClient(mutual, server.address()).awaitOpen();
                RejectedClient client = new RejectedClient(transport + clientOptions, server.address())) {
            // In TLS 1.3 the client completes the handshake before its certificate is verified. Whether it sees the
            // alert or a reset depends on whether the server had unread data.
            assertThat(client.awaitClose()).isIn(CloseReason.PROTOCOL_ERROR, CloseReason.PEER_LOST);
            assertRejected(server, 1, reason);
            validClient.roundTrip(32);
            assertThat(server.closeReasons())
                    .as("the handler never saw it open")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectPlaintextClient(final String transport) throws IOException {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                RejectedClient plain = new RejectedClient("tcp-nio", server.address())) {
            assertThat(plain.awaitClose())
                    .isIn(CloseReason.PEER_CLOSED, CloseReason.PEER_LOST, CloseReason.PROTOCOL_ERROR);
            assertRejected(server, 1, "it does not speak TLS");
            try (Socket web = connect(server.address())) {
                web.getOutputStream().write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
                awaitClose(web);
            }
            assertRejected(server, 2, "it does not speak TLS");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectPlaintextServer(final String transport) {
        try (EchoServer server = new EchoServer("tcp-nio");
                EchoClient validClient = new EchoClient("tcp-nio", server.address()).awaitOpen();
                RejectedClient client = new RejectedClient(transport + "keys=" + TRUSTED_KEYS, server.address())) {
            assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertOneLine(client.errorMessages(), "start both ends with the same transport");
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectTls12Client(final String transport) throws Exception {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                Socket tcpSocket = connect(server.address());
                SSLSocket tls12Socket = (SSLSocket)
                        SSLContext.getDefault().getSocketFactory().createSocket(tcpSocket, null, -1, true)) {
            tls12Socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThatHandshakeFails(tls12Socket);
            assertRejected(server, 1, "it does not speak TLS 1.3");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectTls12Server(final String transport) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                RejectedClient client = new RejectedClient(
                        transport + "keys=" + TRUSTED_KEYS, new HostPort("127.0.0.1", listener.getLocalPort()))) {
            final Thread server = new Thread(() -> serveTls12(listener));
            server.start();
            assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertOneLine(client.errorMessages(), "refused 127.0.0.1:" + listener.getLocalPort());
            server.join();
        }
    }

    private static void serveTls12(final ServerSocket listener) {
        try (Socket tcpSocket = listener.accept();
                SSLSocket tls12Socket = (SSLSocket)
                        SSLContext.getDefault().getSocketFactory().createSocket(tcpSocket, null, -1, true)) {
            tls12Socket.setUseClientMode(false);
            tls12Socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThatHandshakeFails(tls12Socket);
        } catch (final Exception e) {
            throw new AssertionError(e);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldTimeOutStalledHandshakeWithoutBlockingOthers(final String transport) throws IOException {
        // The first handshake of a JVM loads and interprets the TLS stack, which can exceed the short timeout.
        final String warmUpSpec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(warmUpSpec);
                EchoClient client = new EchoClient(warmUpSpec, server.address()).awaitOpen()) {
            client.roundTrip(32);
        }
        // The timeout also applies to the valid client, whose handshake takes hundreds of milliseconds on a busy host.
        final String spec = transport + "connectTimeout=2s&keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(warmUpSpec, server.address()).awaitOpen();
                Socket silent = connect(server.address());
                Socket partialHeader = connect(server.address());
                Socket stalledAfterHello = connect(server.address())) {
            partialHeader.getOutputStream().write(OVERSIZED_HELLO_RECORD, 0, 3);
            stalledAfterHello.getOutputStream().write(ClientHello.bytes(TRUSTED_KEYS));
            validClient.roundTrip(32);
            awaitClose(silent);
            awaitClose(partialHeader);
            awaitClose(stalledAfterHello);
            assertRejected(server, 3, "its handshake took longer than 2000 ms");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldCountPeerThatClosesDuringHandshake(final String transport) throws IOException {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            connect(server.address()).close(); // sends nothing, so it is not counted
            try (Socket leaving = connect(server.address())) {
                final byte[] hello = ClientHello.bytes(TRUSTED_KEYS);
                leaving.getOutputStream().write(hello, 0, hello.length / 2);
            }
            assertRejected(server, 1, "closed the connection during the handshake");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldNotWaitForAServerThatNeverFinishesTheHandshake(final String transport) throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final Thread server = new Thread(() -> trickle(listener));
            server.start();
            try (RejectedClient client = new RejectedClient(
                    transport + "connectTimeout=400ms&keys=" + TRUSTED_KEYS,
                    new HostPort("127.0.0.1", listener.getLocalPort()))) {
                assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
                assertOneLine(client.errorMessages(), "its handshake took longer than 400 ms");
            }
            server.join();
        }
    }

    /** Sends bytes within the read timeout but never completes the record. */
    private static void trickle(final ServerSocket listener) {
        try (Socket client = listener.accept()) {
            client.setSoTimeout(20);
            client.getOutputStream().write(OVERSIZED_HELLO_RECORD, 0, 5);
            while (!isEndedWithinTimeout(client)) {
                client.getOutputStream().write(1);
            }
        } catch (final SocketException expected) {
            // The client has closed.
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    private static boolean isEndedWithinTimeout(final Socket client) throws IOException {
        try {
            return client.getInputStream().read() < 0;
        } catch (final SocketTimeoutException e) {
            return false;
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectOversizedHandshakeMessage(final String transport) throws IOException {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                Socket flood = connect(server.address())) {
            final byte[] record = new byte[5 + 0x4000];
            System.arraycopy(OVERSIZED_HELLO_RECORD, 0, record, 0, OVERSIZED_HELLO_RECORD.length);
            // Of sixteen megabytes that are announced only half are sent, so the server has to refuse them early.
            try {
                for (int i = 0; i < 512; i++) {
                    flood.getOutputStream().write(record);
                }
            } catch (final SocketException expected) {
                // The server has closed.
            }
            assertRejected(server, 1, "TLS protocol error");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldNeverDeliverTamperedData(final String transport) throws IOException {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                TamperingProxy proxy = new TamperingProxy(server.address());
                RejectedClient victim = new RejectedClient(spec, proxy.address()).awaitOpen()) {
            victim.send();
            victim.awaitMessage();
            proxy.startTampering();
            victim.send();
            assertRejected(server, 1, "TLS protocol error");
            await().atMost(TIMEOUT).until(() -> !server.closeReasons().isEmpty()); // follows the count
            assertThat(server.closeReasons()).containsExactly(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldDistinguishTruncationFromOrderlyClose(final String transport) throws IOException {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec)) {
            try (EchoClient client = new EchoClient(spec, server.address()).awaitOpen()) {
                client.roundTrip(64);
            }
            await().atMost(TIMEOUT).until(() -> server.closeReasons().size() == 1);
            try (TamperingProxy proxy = new TamperingProxy(server.address());
                    EchoClient victim = new EchoClient(spec, proxy.address()).awaitOpen()) {
                victim.roundTrip(64);
                proxy.truncate();
                assertThat(victim.awaitClosed()).isEqualTo(CloseReason.PEER_LOST);
                await().atMost(TIMEOUT).until(() -> server.closeReasons().size() == 2);
            }
            assertThat(server.closeReasons()).containsExactly(CloseReason.PEER_CLOSED, CloseReason.PEER_LOST);
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls-nio?", "tls-nio?threading=internal&wait=select&", "tls-nio?provider=conscrypt&"})
    void shouldRejectKeyUpdateFlood(final String transport) throws IOException {
        final String spec = transport + "keys=" + TRUSTED_KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                Socket tcpSocket = connect(server.address());
                SSLSocket flood = contexts().newSocket(tcpSocket, false)) {
            flood.startHandshake();
            flood.getOutputStream()
                    .write(Framing.preface(validClient.connection().maxMessageBytes()));
            int requests = 0;
            try {
                for (; requests < 100_000; requests++) {
                    flood.startHandshake();
                }
            } catch (final SocketException | SSLException e) {
                assertThat(requests).isPositive();
            }
            assertThat(requests).isLessThan(100_000);
            assertRejected(server, 1, "");
            validClient.roundTrip(32);
        }
    }

    private static TlsContexts contexts() {
        return TlsContexts.of(Settings.of("flood", TlsContexts.options(), Map.of("keys", TRUSTED_KEYS.toString())));
    }

    private static void assertRejected(final EchoServer server, final int count, final String reason) {
        await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == count);
        await().atMost(TIMEOUT).until(() -> server.errors().size() >= count);
        assertThat(server.errors())
                .hasSize(count)
                .last()
                .satisfies(error -> assertThat(error.getMessage())
                        .contains(reason, " refused 127.0.0.1:")
                        .doesNotContain("\n"));
    }

    private static void assertOneLine(final List<String> errorMessages, final String reason) {
        assertThat(errorMessages)
                .singleElement()
                .satisfies(line -> assertThat(line).contains(reason).doesNotContain("\n"));
    }

    private static void assertThatHandshakeFails(final SSLSocket tls12Socket) throws IOException {
        tls12Socket.setSoTimeout((int) TIMEOUT.toMillis());
        try {
            tls12Socket.startHandshake();
        } catch (final SSLException | SocketException e) {
            return;
        }
        throw new AssertionError("a TLS 1.2 handshake succeeded");
    }

    private static void awaitClose(final Socket invalidPeer) throws IOException {
        try {
            while (invalidPeer.getInputStream().read() >= 0) {
                // Discard what the server sends before closing.
            }
        } catch (final SocketException e) {
            assertThat(e).hasMessageContaining("reset");
        }
    }

    private static Socket connect(final Address address) throws IOException {
        final Socket socket = new Socket();
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.connect(((HostPort) address).resolve());
        return socket;
    }
}
