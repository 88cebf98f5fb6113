package io.fizeau.transports.uds;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.LocalPath;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.transports.EchoClient;
import io.fizeau.transports.EchoServer;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.socket.SocketOptions;
import java.io.IOException;
import java.net.SocketException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a peer that violates the protocol loses only its own connection. */
@Timeout(60)
@Tag("ci")
class UdsInvalidPeerIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final int MAX_MESSAGE = SocketOptions.MAX_MESSAGE.defaultValue();

    @ParameterizedTest
    @ValueSource(strings = {"uds", "uds?wait=block"})
    void shouldRejectAndCountInvalidInput(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec);
                EchoClient validClient = new EchoClient(spec, server.address()).awaitOpen()) {
            validClient.roundTrip(32);
            assertRejected(server, "GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII), 1);
            assertRejected(server, new byte[] {5, 0, 0, 0, 1, 2, 3, 4, 5}, 2);
            assertRejected(server, prefaceAndHeader(-1), 3);
            assertRejected(server, prefaceAndHeader(MAX_MESSAGE + 1), 4);
            validClient.roundTrip(32);
            await().atMost(TIMEOUT).until(() -> server.closeReasons().size() == 2);
            assertThat(server.closeReasons()).containsOnly(CloseReason.PROTOCOL_ERROR);
            assertThat(server.errors())
                    .hasSize(4)
                    .allSatisfy(error -> assertThat(error)
                            .hasMessageStartingWith("uds refused ")
                            .hasMessageContaining(server.address().text())
                            .hasMessageNotContaining("\n"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"uds?connectTimeout=300ms", "uds?wait=block&connectTimeout=300ms"})
    void shouldTimeOutSilentPeerWithoutBlockingOthers(final String spec) throws IOException {
        try (EchoServer server = new EchoServer(spec);
                SocketChannel silent = connect(server);
                EchoClient validClient = new EchoClient("uds", server.address()).awaitOpen()) {
            validClient.roundTrip(32);
            await().atMost(TIMEOUT).until(() -> server.listener().rejectedCount() == 1);
            assertThat(isClosedByServer(silent)).isTrue();
            validClient.roundTrip(32);
        }
    }

    private static void assertRejected(final EchoServer server, final byte[] bytes, final int count)
            throws IOException {
        try (SocketChannel invalidPeer = connect(server)) {
            invalidPeer.write(ByteBuffer.wrap(bytes));
            assertThat(isClosedByServer(invalidPeer)).isTrue();
        }
        assertThat(server.listener().rejectedCount()).isEqualTo(count);
    }

    private static boolean isClosedByServer(final SocketChannel invalidPeer) throws IOException {
        try {
            return invalidPeer.read(ByteBuffer.allocate(16)) < 0;
        } catch (final SocketException e) {
            return true; // a reset also counts as closed
        }
    }

    private static SocketChannel connect(final EchoServer server) throws IOException {
        return SocketChannel.open(UnixDomainSocketAddress.of(((LocalPath) server.address()).path()));
    }

    private static byte[] prefaceAndHeader(final int length) {
        return ByteBuffer.allocate(Framing.PREFACE_BYTES + Framing.HEADER_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(Framing.preface(MAX_MESSAGE))
                .putInt(length)
                .array();
    }
}
