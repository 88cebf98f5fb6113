package io.fizeau.transports.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.keys.TestKeys;
import io.fizeau.transports.tls.RejectedClient;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that HTTP over TLS accepts trusted peers, and rejects, counts and reports all others. */
@Timeout(60)
@Tag("ci")
class HttpTlsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Path KEYS = TestKeys.directory();

    static Stream<String> transports() {
        return Stream.of(
                "http1?tls=true&liveness=60s&connectTimeout=30s&",
                "http1?client=plain&tls=true&liveness=60s&connectTimeout=30s&",
                "http2?tls=true&liveness=60s&connectTimeout=30s&");
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldExchangeMessagesWithMutualTls(final String transport) {
        final String mutual = transport + "clientAuth=true&keys=" + KEYS;
        try (EchoServer server = new EchoServer(mutual);
                EchoClient validClient = new EchoClient(mutual, server.address()).awaitOpen()) {
            validClient.roundTrip(32);
            validClient.roundTrip(200_000);
            validClient.roundTrip(1 << 20);
            assertThat(server.errors()).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAServerWhoseCertificateIsNotTrusted(final String transport) {
        try (EchoServer server = new EchoServer(transport + "keys=" + KEYS);
                RejectedClient client =
                        new RejectedClient(transport + "keys=" + TestKeys.foreign(), server.address())) {
            assertThat(client.awaitClose()).isEqualTo(CloseReason.PROTOCOL_ERROR);
            assertOneLine(client.errorMessages(), "is not trusted");
            assertRejected(server, "");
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
            assertRejected(server, "");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectClientWithoutRequiredCertificate(final String transport) {
        final String mutual = transport + "clientAuth=true&keys=" + KEYS;
        try (EchoServer server = new EchoServer(mutual);
                EchoClient validClient = new EchoClient(mutual, server.address()).awaitOpen();
                RejectedClient client = new RejectedClient(transport + "keys=" + KEYS, server.address())) {
            assertThat(client.awaitClose()).isNotIn(CloseReason.LOCAL, CloseReason.FAILED);
            assertRejected(server, "it presented no certificate");
            validClient.roundTrip(32);
            assertThat(server.closeReasons())
                    .as("the handler never saw the connection")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectCleartextClient(final String transport) throws IOException {
        final String spec = transport + "keys=" + KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                RawHttpClient plain = new RawHttpClient(server.address())) {
            plain.send("GET /fizeau HTTP/1.1" + RawHttpClient.HOST_HEADER + "\r\n");
            assertThat(plain.awaitEndOfStream()).isTrue();
            assertRejected(server, "it does not speak TLS");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectCleartextServer(final String transport) {
        final String cleartextSpec = transport.replace("tls=true&", "").replaceAll("&$", "");
        try (EchoServer server = new EchoServer(cleartextSpec);
                EchoClient validClient = new EchoClient(cleartextSpec, server.address()).awaitOpen();
                RejectedClient client = new RejectedClient(transport + "keys=" + KEYS, server.address())) {
            assertThat(client.awaitClose()).isIn(CloseReason.PROTOCOL_ERROR, CloseReason.UNREACHABLE);
            // The JDK's client may repeat its first GET after a reset, so there can be two rejections.
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(server.errors())
                            .isNotEmpty()
                            .allSatisfy(error -> assertThat(error)
                                    .hasMessageContaining(" refused 127.0.0.1:")
                                    .hasMessageNotContaining("\n")));
            assertThat(server.listener().rejectedCount()).isBetween(1L, 2L);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectTls12Client(final String transport) throws Exception {
        final String spec = transport + "keys=" + KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                Socket tcpSocket = RawHttpClient.connect(server.address());
                SSLSocket tls12Socket = (SSLSocket)
                        SSLContext.getDefault().getSocketFactory().createSocket(tcpSocket, null, -1, true)) {
            tls12Socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThatHandshakeFails(tls12Socket);
            assertRejected(server, "it does not speak TLS 1.3");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldTimeOutIncompleteHandshake(final String transport) throws IOException {
        final String spec = transport.replace("30s", "4s") + "keys=" + KEYS;
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(new byte[] {22, 3, 1, 0x40, 0, 1});
            assertThat(attacker.awaitEndOfStream()).isTrue();
            assertRejected(server, "");
            validClient.roundTrip(32);
        }
    }

    private static void assertRejected(final EchoServer server, final String reason) {
        await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
        await().atMost(TIMEOUT).until(() -> !server.errors().isEmpty());
        assertThat(server.errors())
                .singleElement()
                .satisfies(error -> assertThat(error)
                        .hasMessageContaining(" refused 127.0.0.1:")
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("\n"));
    }

    private static void assertOneLine(final List<String> errors, final String reason) {
        assertThat(errors)
                .singleElement()
                .satisfies(line -> assertThat(line).contains(reason).doesNotContain("\n"));
    }

    private static void assertThatHandshakeFails(final SSLSocket tls12Socket) throws IOException {
        tls12Socket.setSoTimeout((int) TIMEOUT.toMillis());
        try {
            tls12Socket.startHandshake();
        } catch (final SSLException | java.net.SocketException e) {
            return;
        }
        throw new AssertionError("the TLS 1.2 handshake succeeded");
    }
}
