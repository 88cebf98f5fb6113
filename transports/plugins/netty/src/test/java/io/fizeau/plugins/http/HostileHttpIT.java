package io.fizeau.plugins.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.transport.CloseReason;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that invalid, oversized and excess requests are rejected, counted and reported without affecting valid clients. */
@Timeout(60)
@Tag("ci")
class HostileHttpIT {
    private static final String SPEC = "http1?maxMessage=32k&maxHeader=2k&requestTimeout=60s";

    static Stream<Arguments> invalidRequests() {
        final String rest = " / HTTP/1.1" + RawHttpClient.HOST_HEADER + "Content-Length: 0\r\n\r\n";
        final String tooLong = "y".repeat(8 << 10);
        return Stream.of(
                Arguments.of(405, "GET" + rest),
                Arguments.of(405, "PUT" + rest),
                Arguments.of(405, "BREW" + rest),
                Arguments.of(400, "\u0016\u0003\u0001"),
                Arguments.of(400, "POST / HTTX\r\n\r\n"),
                Arguments.of(400, RawHttpClient.POST + "Content-Length: -1\r\n\r\n"),
                Arguments.of(400, RawHttpClient.POST + "Transfer-Encoding: chunked\r\n\r\nxyz\r\n"),
                Arguments.of(413, RawHttpClient.POST + "Content-Length: 99999999999\r\n\r\n"),
                Arguments.of(413, RawHttpClient.POST + "Content-Length: 32769\r\n\r\n"),
                Arguments.of(431, RawHttpClient.POST + "X: " + tooLong),
                Arguments.of(431, "POST /" + tooLong),
                Arguments.of(431, "BREW" + tooLong));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("invalidRequests")
    void shouldRejectAnInvalidRequest(final int status, final String request) throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(request);
            assertRejected(server, attacker, status);
            assertThat(server.messageCount).hasValue(0);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectUnboundedChunkedBody() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            peer.send(RawHttpClient.POST + "Transfer-Encoding: chunked\r\n\r\n");
            peer.send(("400\r\n" + "x".repeat(1024) + "\r\n").repeat(33));
            assertRejected(server, peer, 413);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectABodyThatExceedsTheMemoryBudget() throws IOException {
        final String spec = "http1?maxMessage=1m";
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            assertThat(peer.post("a").readResponse()).startsWith("HTTP/1.1 200");
            try (MemoryAccount greedy = new MemoryAccount()) {
                exhaust(greedy);
                peer.trySend((RawHttpClient.POST + "Content-Length: 200000\r\n\r\n" + "x".repeat(200_000))
                        .getBytes(ISO_8859_1));
                assertRejected(server, peer, 503);
                validClient.roundTrip(32);
            }
        }
    }

    @Test
    void shouldEnforceMaxConnections() throws IOException {
        final String spec = SPEC + "&maxConnections=2";
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttpClient second = new RawHttpClient(server.address())) {
            assertThat(second.post("a").readResponse()).startsWith("HTTP/1.1 200");
            try (RawHttpClient third = new RawHttpClient(server.address())) {
                assertThat(third.awaitEndOfStream()).isTrue();
            }
            server.assertRejected("maxConnections=2");
            validClient.roundTrip(32);

            second.send(RawHttpClient.POST + "Connection: close\r\nContent-Length: 0\r\n\r\n");
            server.assertClosed(CloseReason.PEER_CLOSED);
            try (RawHttpClient fourth = new RawHttpClient(server.address())) {
                assertThat(fourth.post("a").readResponse()).startsWith("HTTP/1.1 200");
            }
        }
    }

    private static void exhaust(final MemoryAccount account) {
        for (long bytes = Runtime.getRuntime().maxMemory(); bytes > 0; ) {
            try {
                account.reserve(bytes, 0);
            } catch (final MemoryBudgetExceededException e) {
                bytes /= 2;
            }
        }
    }

    private static void assertRejected(final HttpEchoServer server, final RawHttpClient peer, final int status)
            throws IOException {
        assertThat(peer.readResponse()).startsWith("HTTP/1.1 " + status);
        assertThat(server.rejectedCount())
                .as("counted before the peer can see it")
                .isEqualTo(1);
        assertThat(peer.awaitEndOfStream()).isTrue();
        server.assertRejected("(" + status);
        server.assertClosed(CloseReason.PROTOCOL_ERROR);
    }
}
