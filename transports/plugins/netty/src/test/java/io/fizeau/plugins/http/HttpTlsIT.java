package io.fizeau.plugins.http;

import static io.fizeau.plugins.http.HttpEchoServer.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.keys.ExpiredKeys;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that HTTP over TLS accepts trusted peers, and rejects, counts and reports all others. */
@Timeout(60)
@Tag("ci")
class HttpTlsIT {
    @TempDir
    static Path directory;

    private static Path keys;

    @BeforeAll
    static void chooseKeys() {
        keys = directory.resolve("ours");
    }

    static Stream<String> transports() {
        return Stream.of("http1?tls=true&connectTimeout=30s&", "http2?tls=true&connectTimeout=30s&");
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldExchangeMessagesWithMutualTls(final String transport) {
        final String mutual = transport + "clientAuth=true&keys=" + keys;
        try (HttpEchoServer server = new HttpEchoServer(mutual);
                HttpEchoClient validClient = new HttpEchoClient(mutual, server.address()).awaitOpen()) {
            validClient.roundTrip(32);
            validClient.roundTrip(200_000);
            validClient.roundTrip(1 << 20);
            assertThat(server.errors).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAServerWhoseCertificateIsNotTrusted(final String transport) {
        try (HttpEchoServer server = new HttpEchoServer(transport + "keys=" + keys);
                HttpEchoClient client =
                        new HttpEchoClient(transport + "keys=" + directory.resolve("foreign"), server.address())) {
            client.assertRejects("is not trusted");
            server.assertRejected("");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRefuseAServerWhoseCertificateHasExpired(final String transport) {
        final Path expired = ExpiredKeys.create(directory.resolve("expired"));
        try (HttpEchoServer server = new HttpEchoServer(transport + "keys=" + expired);
                HttpEchoClient client = new HttpEchoClient(transport + "keys=" + expired, server.address())) {
            client.assertRejects("expired on");
            server.assertRejected("");
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectClientWithoutRequiredCertificate(final String transport) {
        final String mutual = transport + "clientAuth=true&keys=" + keys;
        try (HttpEchoServer server = new HttpEchoServer(mutual);
                HttpEchoClient validClient = new HttpEchoClient(mutual, server.address()).awaitOpen();
                HttpEchoClient client = new HttpEchoClient(transport + "keys=" + keys, server.address())) {
            assertThat(client.awaitClose()).isNotIn(CloseReason.LOCAL, CloseReason.FAILED);
            server.assertRejected("it presented no certificate");
            validClient.roundTrip(32);
            assertThat(server.closeReasons)
                    .as("the handler never saw the connection")
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectCleartextClient(final String transport) throws IOException {
        final String spec = transport + "keys=" + keys;
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttpClient plain = new RawHttpClient(server.address())) {
            plain.send(RawHttpClient.POST + "\r\n");
            assertThat(plain.awaitEndOfStream()).isTrue();
            server.assertRejected("it does not speak TLS");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectCleartextServer(final String transport) {
        final String cleartextSpec = transport.replace("tls=true&", "").replaceAll("&$", "");
        try (HttpEchoServer server = new HttpEchoServer(cleartextSpec);
                HttpEchoClient validClient = new HttpEchoClient(cleartextSpec, server.address()).awaitOpen();
                HttpEchoClient client = new HttpEchoClient(transport + "keys=" + keys, server.address())) {
            assertThat(client.awaitClose()).isIn(CloseReason.PROTOCOL_ERROR, CloseReason.UNREACHABLE);
            server.assertRejected("");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldRejectTls12Client(final String transport) throws Exception {
        final String spec = transport + "keys=" + keys;
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                Socket tcpSocket = RawHttpClient.connect(server.address());
                SSLSocket tls12Socket = (SSLSocket)
                        SSLContext.getDefault().getSocketFactory().createSocket(tcpSocket, null, -1, true)) {
            tls12Socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            assertThatHandshakeFails(tls12Socket);
            server.assertRejected("it does not speak TLS 1.3");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @MethodSource("transports")
    void shouldTimeOutIncompleteHandshake(final String transport) throws IOException {
        final String spec = transport.replace("30s", "4s") + "keys=" + keys;
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(new byte[] {22, 3, 1, 0x40, 0, 1});
            assertThat(attacker.awaitEndOfStream()).isTrue();
            server.assertRejected("");
            validClient.roundTrip(32);
        }
    }

    private static void assertThatHandshakeFails(final SSLSocket tls12Socket) throws IOException {
        tls12Socket.setSoTimeout((int) TIMEOUT.toMillis());
        try {
            tls12Socket.startHandshake();
        } catch (final SSLException | SocketException e) {
            return;
        }
        throw new AssertionError("the TLS 1.2 handshake succeeded");
    }
}
