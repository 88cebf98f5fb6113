package io.fizeau.transports.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.framing.Framing;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a peer that violates a TCP transport's protocol loses only its own connection. */
@Timeout(60)
@Tag("ci")
class TcpInvalidPeerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_MESSAGE = SocketOptions.MAX_MESSAGE.defaultValue();
    private static final int PREFACE_AND_HEADER_BYTES = Framing.PREFACE_BYTES + Framing.HEADER_BYTES;
    private static final int PARTIAL_SENDER_COUNT = 64;

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-nio?wait=select", "tcp-nio?threading=internal", "tcp-blocking"})
    void shouldRejectAndCountInvalidPreface(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            validClient.roundTrip(32);
            assertRejected(server, "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII), 1);
            assertRejected(server, new byte[] {5, 0, 0, 0, 1, 2, 3, 4, 5}, 2);
            assertRejected(server, new byte[] {'F', 'I', 'Z', 99}, 3);
            validClient.roundTrip(32);
            assertThat(server.closeReasons())
                    .as("the handler never saw them open")
                    .isEmpty();
            assertThat(server.listener().acceptedCount()).isEqualTo(4);
            assertRejectionErrors(server, 3, "its preface does not match a peer with maxMessage=1048576");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-nio?wait=select-now", "tcp-blocking"})
    void shouldRejectAndCountInvalidMessageLength(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            assertRejected(server, prefaceAndHeader(-1), 1);
            assertRejected(server, prefaceAndHeader(MAX_MESSAGE + 1), 2);
            assertRejected(server, prefaceAndHeader(Integer.MAX_VALUE), 3);
            validClient.roundTrip(32);
            await().atMost(TIMEOUT).until(() -> server.closeReasons().size() == 3);
            assertThat(server.closeReasons()).containsOnly(CloseReason.PROTOCOL_ERROR);
            assertRejectionErrors(server, 3, "invalid frame; expected 0 to maxMessage=1048576 bytes");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio?connectTimeout=3s", "tcp-blocking?connectTimeout=3s"})
    void shouldTimeOutSilentPeerWithoutBlockingOthers(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec);
                Socket silent = connect(server);
                Socket partialPreface = connect(server);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            partialPreface.getOutputStream().write(Framing.preface(MAX_MESSAGE), 0, 5);
            validClient.roundTrip(32);
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 2);
            assertThat(isClosedByServer(silent)).isTrue();
            assertRejectionErrors(server, 2, "its preface took longer than 3000 ms");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tcp-nio?messageTimeout=2s",
                "tcp-nio?messageTimeout=2s&wait=select",
                "tcp-nio?messageTimeout=2s&threading=internal",
                "tcp-blocking?messageTimeout=2s"
            })
    void shouldTimeOutStalledPartialMessage(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec);
                Socket silent = connect(server);
                Socket lastByteMissing = connect(server);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            silent.getOutputStream().write(prefaceAndHeader(100));
            lastByteMissing.getOutputStream().write(prefaceAndHeader(MAX_MESSAGE));
            lastByteMissing.getOutputStream().write(new byte[MAX_MESSAGE - 1]);
            validClient.roundTrip(32);
            assertThat(isClosedByServer(silent)).isTrue();
            assertThat(isClosedByServer(lastByteMissing)).isTrue();
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 2);
            assertRejectionErrors(server, 2, "a partial message made no progress within messageTimeout=2000ms");
            validClient.roundTrip(32);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-blocking"})
    void shouldNotCountPeerThatClosesWithoutSending(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec)) {
            connect(server).close();
            await().atMost(TIMEOUT).until(() -> server.listener().acceptedCount() == 1);
            try (EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
                validClient.roundTrip(32);
            }
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-blocking"})
    void shouldRejectPeerWithDifferentMaxMessage(final String spec) {
        try (EchoServer server = new EchoServer(spec);
                EchoClient other = new EchoClient(spec + "?maxMessage=2m", server.address())) {
            assertThat(other.awaitClosed()).isIn(CloseReason.PEER_CLOSED, CloseReason.PEER_LOST);
            assertThat(server.listener().rejectedCount()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-blocking"})
    void shouldReportPeerLostOnCloseInMidMessage(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec)) {
            try (Socket peer = connect(server)) {
                peer.getOutputStream().write(prefaceAndHeader(100));
            }
            await().atMost(TIMEOUT).until(() -> !server.closeReasons().isEmpty());
            assertThat(server.closeReasons()).containsExactly(CloseReason.PEER_LOST);
            assertThat(server.listener().rejectedCount()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp-nio", "tcp-nio?wait=select-now", "tcp-nio?wait=select"})
    void shouldAllocateForReceivedBytesNotDeclaredLength(final String spec) throws IOException {
        final List<Socket> peers = new ArrayList<>();
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            validClient.roundTrip(MAX_MESSAGE);
            final byte[] partialMessage = new byte[4_096];
            System.arraycopy(prefaceAndHeader(MAX_MESSAGE), 0, partialMessage, 0, PREFACE_AND_HEADER_BYTES);
            final long before = directBytes();
            for (int i = 0; i < PARTIAL_SENDER_COUNT; i++) {
                final Socket peer = connect(server);
                peers.add(peer);
                peer.getOutputStream().write(partialMessage);
            }
            await().atMost(TIMEOUT).until(() -> server.listener().acceptedCount() == PARTIAL_SENDER_COUNT + 1);
            validClient.roundTrip(32);
            // More data makes the node grow its buffers again.
            for (final Socket peer : peers) {
                peer.getOutputStream().write(new byte[4_096]);
            }
            validClient.roundTrip(32);
            validClient.roundTrip(32);
            assertThat(directBytes() - before).isLessThan((long) PARTIAL_SENDER_COUNT * MAX_MESSAGE / 8);
            final Socket last = peers.get(PARTIAL_SENDER_COUNT - 1);
            last.getOutputStream().write(new byte[MAX_MESSAGE + PREFACE_AND_HEADER_BYTES - 2 * 4_096]);
            assertThat(last.getInputStream().readNBytes(Framing.HEADER_BYTES + MAX_MESSAGE))
                    .as("the echo, once it has come in full")
                    .hasSize(Framing.HEADER_BYTES + MAX_MESSAGE);
        } finally {
            for (final Socket peer : peers) {
                peer.close();
            }
        }
    }

    private static long directBytes() {
        return ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                .filter(pool -> "direct".equals(pool.getName()))
                .mapToLong(BufferPoolMXBean::getMemoryUsed)
                .sum();
    }

    /** The error handler is notified before the peer can see the close. */
    private static void assertRejectionErrors(final EchoServer server, final int count, final String reason) {
        assertThat(server.errors())
                .hasSize(count)
                .allSatisfy(error -> assertThat(error)
                        .hasMessageContaining(" refused 127.0.0.1:")
                        .hasMessageContaining(reason)
                        .hasMessageNotContaining("\n"));
    }

    private static void assertRejected(final EchoServer server, final byte[] bytes, final int count)
            throws IOException {
        try (Socket invalidPeer = connect(server)) {
            invalidPeer.getOutputStream().write(bytes);
            assertThat(isClosedByServer(invalidPeer)).isTrue();
        }
        await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == count);
    }

    private static boolean isClosedByServer(final Socket invalidPeer) throws IOException {
        try {
            return invalidPeer.getInputStream().read() < 0;
        } catch (final SocketException e) {
            return true; // a reset also counts as closed
        }
    }

    private static Socket connect(final EchoServer server) throws IOException {
        final Socket socket = new Socket();
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        socket.connect(((HostPort) server.address()).resolve());
        return socket;
    }

    private static byte[] prefaceAndHeader(final int length) {
        return ByteBuffer.allocate(Framing.PREFACE_BYTES + Framing.HEADER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(Framing.preface(MAX_MESSAGE))
                .putInt(length)
                .array();
    }
}
