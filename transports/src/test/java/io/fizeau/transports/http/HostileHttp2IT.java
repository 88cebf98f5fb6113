package io.fizeau.transports.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.Address;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.framing.Framing;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that the HTTP/2 server rejects hostile peers without affecting valid clients. */
@Timeout(60)
@Tag("ci")
class HostileHttp2IT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_MESSAGE = 32 << 10;
    private static final String SPEC =
            "http2?maxMessage=32k&maxHeader=2k&connectTimeout=5s&requestTimeout=5s&liveness=60s";
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final byte[] EMPTY_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};
    private static final int HEADERS = 1;
    private static final int CONTINUATION = 9;

    private final HttpClient httpClient =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();

    @Test
    void shouldRefuseASessionOverHttp1() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient http1Client = new RawHttpClient(server.address())) {
            http1Client.post("/fizeau/open", Framing.preface(MAX_MESSAGE));
            assertThat(http1Client.readResponse()).startsWith("HTTP/1.1 505");
            assertThat(http1Client.awaitEndOfStream()).isTrue();
            assertRejected(server, 1);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectMalformedFrames() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(PREFACE).send(EMPTY_SETTINGS).send(new byte[] {127, 127, 127, 0, 0, 0, 0, 0, 1});
            assertThat(attacker.awaitEndOfStream()).isTrue();
            assertRejected(server, 1);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectContinuationFlood() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(PREFACE).send(EMPTY_SETTINGS).send(frame(HEADERS, 1024));
            // Several times the capacity of both socket buffers, in case the server is preempted.
            int framesLeft = 64 << 10;
            while (framesLeft > 0 && attacker.trySend(frame(CONTINUATION, 1024))) {
                framesLeft--;
            }
            assertThat(framesLeft).isPositive();
            assertThat(attacker.awaitEndOfStream()).isTrue();
            assertRejected(server, 1);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutIncompletePreface() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(PREFACE.substring(0, 10));
            assertThat(attacker.awaitEndOfStream()).isTrue();
            assertRejected(server, 1);
            validClient.roundTrip(32);
        }
    }

    /** Uses raw frames, because newer JDK clients respect the advertised header limit. */
    @Test
    void shouldRejectOversizedHeader() throws IOException {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen();
                RawHttp2Client attacker = new RawHttp2Client(server.address())) {
            final int unused = attacker.request("GET", "/fizeau", 80, new byte[0]);
            assertRejected(server, 1);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectOversizedBody() throws Exception {
        try (EchoServer server = new EchoServer(SPEC);
                EchoClient validClient = new EchoClient(SPEC, server.address()).awaitOpen()) {
            probe(server.address());
            final HttpResponse<String> opened =
                    post(uri(server.address(), "/fizeau/open"), Framing.preface(MAX_MESSAGE));
            assertThat(opened.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(opened.statusCode()).isEqualTo(201);
            try {
                assertThat(post(uri(server.address(), "/fizeau/" + opened.body()), new byte[10 << 20])
                                .statusCode())
                        .isEqualTo(413);
            } catch (final IOException expected) {
                // The stream was reset before the response was read.
            }
            assertRejected(server, 1);
            await().atMost(TIMEOUT).until(() -> server.closeReasons().contains(CloseReason.PROTOCOL_ERROR));
            validClient.roundTrip(32);
        }
    }

    private void probe(final Address address) throws Exception {
        httpClient.send(
                HttpRequest.newBuilder(uri(address, "/fizeau")).GET().build(), HttpResponse.BodyHandlers.discarding());
    }

    private HttpResponse<String> post(final URI uri, final byte[] body) throws Exception {
        return httpClient.send(
                HttpRequest.newBuilder(uri)
                        .timeout(Duration.ofSeconds(3))
                        .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static URI uri(final Address address, final String path) {
        return URI.create("http://" + address.text() + path);
    }

    private static byte[] frame(final int type, final int bytes) {
        final byte[] frame = new byte[9 + bytes];
        frame[1] = (byte) (bytes >> Byte.SIZE);
        frame[2] = (byte) bytes;
        frame[3] = (byte) type;
        frame[8] = 1;
        return frame;
    }

    private static void assertRejected(final EchoServer server, final int count) {
        await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == count);
        await().atMost(TIMEOUT).until(() -> !server.errors().isEmpty());
        assertThat(server.errors())
                .allSatisfy(error -> assertThat(error)
                        .hasMessageStartingWith("http2 refused 127.0.0.1:")
                        .hasMessageNotContaining("\n"));
    }
}
