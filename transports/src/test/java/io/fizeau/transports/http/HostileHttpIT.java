package io.fizeau.transports.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.framing.Framing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Verifies that invalid, oversized, slow and excess requests are rejected, counted and reported without affecting valid
 * clients.
 */
@Timeout(60)
@Tag("ci")
class HostileHttpIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_MESSAGE = 32 << 10;
    private static final int MAX_BODY_BYTES = 64 << 10;
    private static final String SPEC =
            "http1?maxMessage=32k&maxHeader=2k&connectTimeout=3s&requestTimeout=2s&liveness=60s&client=plain";

    @ParameterizedTest
    @CsvSource({
        "GET /, 404",
        "GET /fizeau/open, 405",
        "PUT /fizeau/open, 405",
        "POST /fizeau/nobody-has-this-name-, 404",
        "POST /fizeau/../etc/passwd, 404",
        "DELETE /fizeau/nobody-has-this-name-, 404",
        "BREW /, 404"
    })
    void shouldRejectUnknownPathOrMethod(final String requestLine, final int status) throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(requestLine + " HTTP/1.1" + RawHttpClient.HOST_HEADER + "Content-Length: 0\r\n\r\n");
            assertRejected(server, attacker, status);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 99999999999\r\n\r\n", "Content-Length: 70000\r\n\r\n"})
    void shouldRejectOversizedContentLength(final String rest) throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            final String session = peer.openSession(MAX_MESSAGE);
            peer.send("POST /fizeau/" + session + " HTTP/1.1" + RawHttpClient.HOST_HEADER + rest);
            assertRejected(server, peer, 413);
            assertThat(server.closeReasons()).containsExactly(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectUnboundedChunkedBody() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            final String session = peer.openSession(MAX_MESSAGE);
            peer.send("POST /fizeau/" + session + " HTTP/1.1" + RawHttpClient.HOST_HEADER
                    + "Transfer-Encoding: chunked\r\n\r\n");
            final byte[] chunk = ("400\r\n" + "x".repeat(1024) + "\r\n").getBytes(StandardCharsets.US_ASCII);
            int sentBytes = 0;
            while (server.listener().rejectedCount() == 0 && sentBytes < 64 * MAX_BODY_BYTES && peer.trySend(chunk)) {
                sentBytes += chunk.length;
            }
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            assertThat(peer.awaitEndOfStream()).isTrue();
            assertThat(server.closeReasons()).containsExactly(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /fizeau HTTP/1.1\r\nX: ", "GET /", "BREW"})
    void shouldRejectOversizedHeader(final String start) throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(start + "y".repeat(8 << 10));
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            assertThat(attacker.readResponse()).startsWith("HTTP/1.1 4");
            assertThat(attacker.awaitEndOfStream()).isTrue();
            assertReported(server);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET /fizeau HTTP/1.1\r\nX: y"})
    void shouldTimeOutSlowHeader(final String start) throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(start);
            await().atMost(TIMEOUT).until(() -> {
                attacker.trySend(start.isEmpty() ? new byte[0] : new byte[] {'z'});
                return server.listener().rejectedCount() == 1;
            });
            assertThat(attacker.awaitEndOfStream()).isTrue();
            assertReported(server);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutSlowBody() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            final String session = peer.openSession(MAX_MESSAGE);
            peer.send("POST /fizeau/" + session + " HTTP/1.1" + RawHttpClient.HOST_HEADER
                    + "Content-Length: 5000\r\n\r\n");
            await().atMost(TIMEOUT).until(() -> {
                peer.trySend(new byte[1]);
                return server.listener().rejectedCount() == 1;
            });
            assertThat(peer.readResponse()).startsWith("HTTP/1.1 408");
            assertThat(peer.awaitEndOfStream()).isTrue();
            assertThat(server.closeReasons()).containsExactly(CloseReason.PROTOCOL_ERROR);
            assertReported(server);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, MAX_MESSAGE + 1, Integer.MAX_VALUE, 5})
    void shouldRejectMalformedFrames(final int length) throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            final String session = peer.openSession(MAX_MESSAGE);
            final byte[] body = new byte[8];
            for (int i = 0; i < Integer.BYTES; i++) {
                body[i] = (byte) (length >> (Byte.SIZE * i));
            }
            peer.post("/fizeau/" + session, body);
            assertRejected(server, peer, 400);
            assertThat(server.closeReasons()).containsExactly(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectConcurrentRequestsOfOneSession() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address());
                RawHttpClient secondConnection = new RawHttpClient(server.address())) {
            final String session = peer.openSession(MAX_MESSAGE);
            peer.send(
                    "POST /fizeau/" + session + " HTTP/1.1" + RawHttpClient.HOST_HEADER + "Content-Length: 8\r\n\r\n");
            peer.send(new byte[1]);
            await().atMost(TIMEOUT).until(() -> {
                secondConnection.post("/fizeau/" + session, new byte[0]);
                return secondConnection.readResponse().startsWith("HTTP/1.1 409");
            });
            await().atMost(TIMEOUT).until(() -> server.closeReasons().contains(CloseReason.PROTOCOL_ERROR));
            assertReported(server);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectMismatchedMaxMessage() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                RawHttpClient peer = new RawHttpClient(server.address())) {
            peer.post("/fizeau/open", Framing.preface(MAX_MESSAGE + 1));
            assertRejected(server, peer, 400);
            assertThat(server.listener().acceptedCount()).isZero();
        }
    }

    @Test
    void shouldEnforceMaxConnections() throws IOException {
        final String spec = SPEC + "&maxConnections=2";
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                RawHttpClient second = new RawHttpClient(server.address())) {
            second.openSession(MAX_MESSAGE);
            try (RawHttpClient third = new RawHttpClient(server.address())) {
                assertThat(third.awaitEndOfStream()).isTrue();
            }
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            assertReported(server);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldEnforceMaxSessions() throws IOException {
        final String spec = SPEC + "&maxSessions=1";
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                EchoClient late = new EchoClient(spec, server.address());
                RawHttpClient peer = new RawHttpClient(server.address())) {
            assertThat(late.awaitClosed()).isEqualTo(CloseReason.UNREACHABLE);
            peer.post("/fizeau/open", Framing.preface(MAX_MESSAGE));
            assertThat(peer.readResponse()).startsWith("HTTP/1.1 503");
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 2);
            assertReported(server);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutIdleSession() throws IOException {
        final String spec = "http1?liveness=1s&client=plain";
        try (EchoServer server = new EchoServer(spec);
                RawHttpClient peer = new RawHttpClient(server.address())) {
            peer.openSession(1 << 20);
            await().atMost(TIMEOUT).until(() -> !server.closeReasons().isEmpty());
            assertThat(server.closeReasons()).containsExactly(CloseReason.PEER_LOST);
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    private static void assertRejected(final EchoServer server, final RawHttpClient peer, final int status)
            throws IOException {
        assertThat(peer.readResponse()).startsWith("HTTP/1.1 " + status);
        assertThat(server.listener().rejectedCount())
                .as("counted before the peer can see it")
                .isEqualTo(1);
        assertThat(peer.awaitEndOfStream()).isTrue();
        assertThat(server.listener().rejectedCount()).isEqualTo(1);
        assertReported(server);
    }

    private static void assertReported(final EchoServer server) {
        await().atMost(TIMEOUT).until(() -> !server.errors().isEmpty());
        assertThat(server.errors())
                .allSatisfy(error -> assertThat(error)
                        .hasMessageStartingWith("http1 refused 127.0.0.1:")
                        .hasMessageNotContaining("\n"));
    }
}
