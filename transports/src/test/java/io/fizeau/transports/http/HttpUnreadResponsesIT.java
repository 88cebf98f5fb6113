package io.fizeau.transports.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.framing.Framing;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that responses do not accumulate for a peer that does not read them. */
@Timeout(60)
@Tag("ci")
class HttpUnreadResponsesIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_MESSAGE = 32 << 10;
    private static final byte[] SINGLE_FRAME = {4, 0, 0, 0, 'e', 'c', 'h', 'o'};

    @Test
    void shouldRejectPeerThatSendsRequestsWithoutReadingResponses() throws IOException {
        final String spec = "http2?maxMessage=32k&liveness=60s";
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen();
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            final String session = session(peer);
            peer.closeWindow();
            // One response is in flight, and one is queued behind it.
            peer.await(RawHttp2Client.HEADERS, peer.request("POST", session, SINGLE_FRAME));
            peer.request("POST", session, SINGLE_FRAME);
            peer.await(RawHttp2Client.HEADERS, peer.request("POST", session, SINGLE_FRAME));
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            await().atMost(TIMEOUT).until(() -> server.closeReasons().contains(CloseReason.PROTOCOL_ERROR));
            assertThat(server.errors())
                    .singleElement()
                    .satisfies(error -> assertThat(error).hasMessageContaining("concurrent requests on one session"));
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldTimeOutUnreadResponse() throws Exception {
        final String spec = "http2?maxMessage=32k&liveness=1s&connectTimeout=60s";
        try (EchoServer server = new EchoServer(spec);
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            final String session = session(peer);
            peer.closeWindow();
            final int stream = peer.request("POST", session, SINGLE_FRAME);
            peer.await(RawHttp2Client.HEADERS, stream);
            final int waiting = peer.request("POST", session, SINGLE_FRAME);
            peer.await(RawHttp2Client.RST_STREAM, stream);
            peer.await(RawHttp2Client.HEADERS, waiting);
            await().atMost(TIMEOUT).until(() -> server.closeReasons().contains(CloseReason.PEER_LOST));
            // Other streams on the same connection are unaffected.
            peer.await(RawHttp2Client.HEADERS, peer.request("GET", "/fizeau", new byte[0]));
        }
    }

    private static String session(final RawHttp2Client peer) throws IOException {
        final int stream = peer.request("POST", "/fizeau/open", Framing.preface(MAX_MESSAGE));
        return "/fizeau/"
                + US_ASCII.decode(peer.await(RawHttp2Client.DATA, stream).body());
    }
}
