package io.fizeau.plugins.http;

import static io.fizeau.plugins.http.HttpEchoServer.TIMEOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.transport.CloseReason;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Verifies that responses do not accumulate for a peer that does not read them. */
@Timeout(60)
@Tag("ci")
class HttpUnreadResponsesIT {
    private static final int MESSAGE_BYTES = 16 << 10;

    @Test
    void shouldStopReadingPipelinedRequestsAndTimeOut() throws IOException {
        final String spec = "http1?requestTimeout=1s";
        final byte[] request = (RawHttpClient.POST + "Content-Length: " + MESSAGE_BYTES + "\r\n\r\n"
                        + "x".repeat(MESSAGE_BYTES))
                .getBytes(ISO_8859_1);
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttpClient peer = new RawHttpClient(server.address())) {
            // Several times the capacity of all socket buffers.
            int requestsLeft = 8 << 10;
            while (requestsLeft > 0 && peer.trySend(request)) {
                requestsLeft--;
            }
            assertThat(requestsLeft).isPositive();
            server.assertRejected("did not read its responses");
            server.assertClosed(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldStopRespondingBehindAClosedWindowAndTimeOut() throws IOException {
        final String spec = "http2?requestTimeout=3s";
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            peer.closeWindow();
            for (int i = 0; i < 100; i++) {
                peer.request("POST", new byte[MESSAGE_BYTES]);
            }
            // Sixteen independent responses fill the limit. The handler receives the other requests after the close.
            await().atMost(TIMEOUT).until(() -> {
                final long count = server.messageCount.get();
                final boolean isRejected = server.rejectedCount() > 0;
                assertThat(isRejected || count <= 16).as("%d responses", count).isTrue();
                return isRejected;
            });
            server.assertRejected("did not read its responses");
            server.assertClosed(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }
}
