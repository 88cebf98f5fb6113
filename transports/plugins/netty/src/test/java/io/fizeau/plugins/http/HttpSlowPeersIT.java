package io.fizeau.plugins.http;

import static io.fizeau.plugins.http.HttpEchoServer.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.transport.CloseReason;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that {@code requestTimeout} limits each request of a connection, but not the time between them. */
@Timeout(60)
@Tag("ci")
class HttpSlowPeersIT {
    private static final Duration THRICE_REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final String HTTP1 = "http1?requestTimeout=1s";
    private static final String HTTP2 = "http2?requestTimeout=1s";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldTimeOutSlowHeader(final boolean isFirstRequest) throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(HTTP1);
                HttpEchoClient validClient = new HttpEchoClient(HTTP1, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            if (!isFirstRequest) {
                sendValidRequest(peer);
            }
            trickle(server, peer.send(RawHttpClient.POST + "X: y"));
            assertThat(peer.awaitEndOfStream()).isTrue();
            server.assertRejected("header");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutSlowBody() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(HTTP1);
                HttpEchoClient validClient = new HttpEchoClient(HTTP1, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            trickle(server, peer.send(RawHttpClient.POST + "Content-Length: 5000\r\n\r\n"));
            assertThat(peer.readResponse()).startsWith("HTTP/1.1 408");
            assertThat(peer.awaitEndOfStream()).isTrue();
            server.assertRejected("requestTimeout=1s");
            server.assertClosed(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutIncompletePreface() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(HTTP2);
                HttpEchoClient validClient = new HttpEchoClient(HTTP2, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            assertThat(attacker.send("PRI * HTTP").awaitEndOfStream()).isTrue();
            server.assertRejected("requestTimeout=1s");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutAStreamThatOthersOvertake() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(HTTP2);
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            peer.begin("POST", 0);
            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> {
                        if (server.rejectedCount() == 0) {
                            peer.request("POST", new byte[1]);
                        }
                        return server.rejectedCount() > 0;
                    });
            server.assertRejected("408");
            assertThat(server.messageCount).hasPositiveValue();
        }
    }

    @Test
    void shouldTimeOutAStreamThatHoldsBackLaterOnes() throws IOException {
        final String spec = HTTP2 + "&ordered=true";
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            final int slow = peer.begin("POST", 0);
            peer.request("POST", new byte[1]);
            assertThat(peer.awaitContent(slow)).contains("requestTimeout=1s");
            server.assertRejected("408");
            assertThat(server.messageCount).hasValue(0);
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {HTTP1, HTTP2})
    void shouldKeepConnectionThatIsIdleBetweenRequests(final String spec) {
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient client = new HttpEchoClient(spec, server.address()).awaitOpen()) {
            client.roundTrip(32);
            await().during(THRICE_REQUEST_TIMEOUT).atMost(TIMEOUT).until(() -> server.rejectedCount() == 0);
            client.roundTrip(32);
        }
    }

    @Test
    void shouldNotBlameTheClientForASlowHandler() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(HTTP1);
                RawHttpClient peer = new RawHttpClient(server.address())) {
            server.setPaused(true);
            peer.post("a");
            await().during(THRICE_REQUEST_TIMEOUT).atMost(TIMEOUT).until(() -> server.rejectedCount() == 0);
            server.setPaused(false);
            assertThat(peer.readResponse()).startsWith("HTTP/1.1 200");
        }
    }

    private static void trickle(final HttpEchoServer server, final RawHttpClient peer) {
        await().atMost(TIMEOUT).until(() -> {
            peer.trySend(new byte[] {'z'});
            return server.rejectedCount() == 1;
        });
    }

    private static void sendValidRequest(final RawHttpClient peer) throws IOException {
        assertThat(peer.post("a").readResponse()).startsWith("HTTP/1.1 200");
    }
}
