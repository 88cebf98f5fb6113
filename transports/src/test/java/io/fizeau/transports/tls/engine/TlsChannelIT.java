package io.fizeau.transports.tls.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.Settings;
import io.fizeau.transports.keys.TestKeys;
import io.fizeau.transports.nio.ConnectionChannel;
import io.fizeau.transports.socket.PeerRejectedException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Map;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests a single-threaded channel against the JDK's SSLSocket. */
@Timeout(60)
@Tag("ci")
class TlsChannelIT {
    private static final TlsContexts CONTEXTS = TlsContexts.of(Settings.of(
            "channel",
            TlsContexts.options(),
            Map.of("keys", TestKeys.directory().toString())));
    private static final ByteBuffer EMPTY_BUFFER = ByteBuffer.allocate(0);

    private final ByteBuffer bytes = ByteBuffer.allocate(64 << 10);
    private SocketChannel clientSocket;
    private SocketChannel socket;
    private SSLSocket peer;
    private ConnectionChannel channel;

    @BeforeEach
    void connect() throws Exception {
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            clientSocket = SocketChannel.open();
            clientSocket.setOption(StandardSocketOptions.SO_RCVBUF, 16 << 10);
            clientSocket.setOption(StandardSocketOptions.TCP_NODELAY, true);
            clientSocket.connect(listener.getLocalAddress());
            socket = listener.accept();
            socket.setOption(StandardSocketOptions.SO_SNDBUF, 16 << 10);
            socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
        }
        socket.configureBlocking(false);
        channel = new TlsChannelFactory(CONTEXTS, true).newChannel(socket, HostPort.loopback(), true);
        peer = CONTEXTS.newSocket(clientSocket.socket(), false);
        final Thread client = new Thread(this::startClientHandshake);
        client.start();
        while (!channel.handshake()) {
            Thread.onSpinWait();
        }
        client.join();
    }

    private void startClientHandshake() {
        try {
            peer.startHandshake();
        } catch (final IOException e) {
            throw new AssertionError(e);
        }
    }

    @AfterEach
    void close() throws IOException {
        socket.close();
        clientSocket.close();
    }

    @Test
    void shouldRespondToKeyUpdateAndContinue() throws IOException {
        for (int i = 0; i < 200; i++) {
            requestKeyUpdate();
            peer.getOutputStream().write(i);
            assertThat(readByte()).isEqualTo((byte) i);
            channel.write(EMPTY_BUFFER);
            assertThat(channel.wantsWrite()).isFalse();
            assertThat(channel.write(ByteBuffer.wrap(new byte[] {(byte) i}))).isEqualTo(1);
            assertThat(peer.getInputStream().read()).isEqualTo(i);
        }
    }

    @Test
    void shouldRejectPeerThatRequestsKeyUpdatesWithoutReading() throws IOException {
        for (int failedWrites = 0; failedWrites < 1000; failedWrites++) {
            if (channel.write(bytes.clear()) > 0) {
                failedWrites = 0;
            }
        }
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1000; i++) {
                        requestKeyUpdate();
                        peer.getOutputStream().write(i);
                        assertThat(readByte()).isEqualTo((byte) i);
                        channel.write(EMPTY_BUFFER);
                    }
                })
                .isInstanceOf(PeerRejectedException.class)
                .hasMessageContaining("KeyUpdate requests");
    }

    @Test
    void shouldRejectPeerThatSendsOnlyKeyUpdates() throws IOException {
        for (int i = 0; i < 200; i++) {
            requestKeyUpdate();
        }
        assertThatThrownBy(this::readByte)
                .isInstanceOf(PeerRejectedException.class)
                .hasMessageContaining("KeyUpdate requests");
    }

    @Test
    void shouldHoldNoBufferBeforeHandshakeCompletes() throws IOException {
        final long before = MemoryBudget.ofProcess(false).usedBytes();
        try (ServerSocketChannel listener = ServerSocketChannel.open()) {
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (SocketChannel silent = SocketChannel.open(listener.getLocalAddress());
                    SocketChannel accepted = listener.accept()) {
                accepted.configureBlocking(false);
                final TlsChannel waiting =
                        new TlsChannel(accepted, CONTEXTS.newEngine(true), buffer(), buffer(), buffer(), false);
                assertThat(waiting.handshake()).isFalse();
                silent.write(ByteBuffer.wrap(new byte[] {22, 3, 1}));
                assertThat(waiting.handshake()).isFalse();
                assertThat(MemoryBudget.ofProcess(false).usedBytes()).isEqualTo(before);
            }
        }
    }

    private static ByteBuffer buffer() {
        return ByteBuffer.allocate(68 << 10);
    }

    /** In TLS 1.3 the JDK turns a second handshake into a KeyUpdate. */
    private void requestKeyUpdate() throws IOException {
        peer.startHandshake();
    }

    private byte readByte() throws IOException {
        bytes.clear().limit(1);
        while (channel.read(bytes) == 0) {
            Thread.onSpinWait();
        }
        return bytes.get(0);
    }
}
