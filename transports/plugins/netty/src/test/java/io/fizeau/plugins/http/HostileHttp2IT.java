package io.fizeau.plugins.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.transport.CloseReason;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that the HTTP/2 server rejects hostile peers without affecting valid clients. */
@Timeout(60)
@Tag("ci")
class HostileHttp2IT {
    private static final String SPEC = "http2?maxMessage=32k&maxHeader=2k&requestTimeout=60s";
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
    private static final byte[] EMPTY_SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};
    private static final int CONTINUATION = 9;

    @Test
    void shouldRejectHttp1() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient http1Client = new RawHttpClient(server.address())) {
            assertThat(http1Client.post("hello").awaitEndOfStream()).isTrue();
            server.assertRejected("the preface of HTTP/2");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectMalformedFrames() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(PREFACE).send(EMPTY_SETTINGS).send(new byte[] {127, 127, 127, 0, 0, 0, 0, 0, 1});
            assertThat(attacker.awaitEndOfStream()).isTrue();
            server.assertRejected("FRAME_SIZE_ERROR");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectContinuationFlood() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttpClient attacker = new RawHttpClient(server.address())) {
            attacker.send(PREFACE).send(EMPTY_SETTINGS).send(frame(RawHttp2Client.HEADERS, 1024));
            // Several times the capacity of both socket buffers, in case the server is preempted.
            int framesLeft = 64 << 10;
            while (framesLeft > 0 && attacker.trySend(frame(CONTINUATION, 1024))) {
                framesLeft--;
            }
            assertThat(framesLeft).isPositive();
            assertThat(attacker.awaitEndOfStream()).isTrue();
            server.assertRejected("it violated HTTP/2");
            validClient.roundTrip(32);
        }
    }

    /** Netty resets the stream if the excess is small, and otherwise fails the connection. */
    @ParameterizedTest
    @ValueSource(ints = {16, 80})
    void shouldRejectOversizedHeader(final int headerCount) throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttp2Client attacker = new RawHttp2Client(server.address())) {
            attacker.begin("POST", headerCount);
            server.assertRejected("");
            server.assertClosed(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectAnotherMethod() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            assertThat(peer.awaitContent(peer.begin("GET", 0))).contains("POST");
            server.assertRejected("405");
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldRejectOversizedBody() throws IOException {
        try (HttpEchoServer server = new HttpEchoServer(SPEC);
                HttpEchoClient validClient = new HttpEchoClient(SPEC, server.address()).awaitOpen();
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            final int stream = peer.begin("POST", 0);
            peer.data(stream, new byte[16 << 10], false);
            peer.data(stream, new byte[16 << 10], false);
            peer.data(stream, new byte[1], true);
            assertThat(peer.awaitContent(stream)).contains("maxMessage=32768");
            server.assertRejected("413");
            server.assertClosed(CloseReason.PROTOCOL_ERROR);
            validClient.roundTrip(32);
        }
    }

    @Test
    void shouldDeliverNothingAfterAResetRequestInTheOrderedMode() throws IOException {
        final String spec = SPEC + "&ordered=true";
        try (HttpEchoServer server = new HttpEchoServer(spec);
                HttpEchoClient validClient = new HttpEchoClient(spec, server.address()).awaitOpen();
                RawHttp2Client peer = new RawHttp2Client(server.address())) {
            final int first = peer.begin("POST", 0);
            peer.request("POST", new byte[1]);
            peer.reset(first);
            server.assertClosed(CloseReason.PEER_LOST);
            assertThat(server.messageCount).hasValue(0);
            validClient.roundTrip(32);
        }
    }

    private static byte[] frame(final int type, final int bytes) {
        final byte[] frame = new byte[9 + bytes];
        frame[1] = (byte) (bytes >> Byte.SIZE);
        frame[2] = (byte) bytes;
        frame[3] = (byte) type;
        frame[8] = 1;
        return frame;
    }
}
