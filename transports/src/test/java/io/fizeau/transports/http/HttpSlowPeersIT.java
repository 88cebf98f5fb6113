package io.fizeau.transports.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that {@code requestTimeout} also applies to connections that have already sent a valid request. */
@Timeout(60)
@Tag("ci")
class HttpSlowPeersIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration THRICE_REQUEST_TIMEOUT = Duration.ofSeconds(3);
    private static final String SPEC =
            "http1?maxMessage=32k&connectTimeout=60s&requestTimeout=1s&liveness=60s&client=plain";
    private static final String GET = "GET /fizeau HTTP/1.1" + RawHttpClient.HOST_HEADER;

    @Test
    void shouldTimeOutSlowHeaderOfLaterRequest() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            sendValidRequest(peer);
            peer.send(GET + "X: y");
            await().atMost(TIMEOUT).until(() -> {
                peer.trySend(new byte[] {'z'});
                return server.listener().rejectedCount() == 1;
            });
            assertThat(peer.awaitEndOfStream()).isTrue();
            assertReported(server, "header");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutIncompletePreface() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            sendValidRequest(peer);
            peer.send("POST /fizeau/open HTTP/1.1" + RawHttpClient.HOST_HEADER + "Content-Length: 8\r\n\r\nF");
            assertThat(peer.readResponse()).startsWith("HTTP/1.1 408");
            assertThat(peer.awaitEndOfStream()).isTrue();
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            assertReported(server, "408");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldKeepConnectionThatIsIdleBetweenRequests() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                RawHttpClient peer = new RawHttpClient(server.address())) {
            sendValidRequest(peer);
            await().during(THRICE_REQUEST_TIMEOUT)
                    .atMost(TIMEOUT)
                    .until(() -> server.listener().rejectedCount() == 0);
            sendValidRequest(peer);
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    private static void sendValidRequest(final RawHttpClient peer) throws IOException {
        peer.send(GET + "\r\n");
        assertThat(peer.readResponse()).startsWith("HTTP/1.1 200");
    }

    private static void assertReported(final EchoServer server, final String reason) {
        await().atMost(TIMEOUT).until(() -> !server.errors().isEmpty());
        assertThat(server.errors())
                .allSatisfy(error -> assertThat(error)
                        .hasMessageStartingWith("http1 refused 127.0.0.1:")
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("\n"));
    }
}
