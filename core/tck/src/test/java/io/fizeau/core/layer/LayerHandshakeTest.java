package io.fizeau.core.layer;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the handshake that precedes the opening of a layered connection. */
@Timeout(30)
final class LayerHandshakeTest {
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(20);

    private final Transports transports = Transports.of(
            List.of(new MemoryTransport(Fault.NONE)),
            List.of(new PasswordLayer(), new LossyLayer(), new NumberedLayer()));
    private final List<String> errors = new CopyOnWriteArrayList<>();
    private final List<Node> nodes = new ArrayList<>();
    private final Recorder serverHandler = new Recorder();
    private final Recorder clientHandler = new Recorder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[100]);

    @AfterEach
    void close() {
        nodes.forEach(Node::close);
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldNotOpenWhileHandshakeIsPending(final ThreadingMode mode) {
        final ConfiguredTransport plain = transports.resolve("memory");
        final Listener listener = open(plain).listen(plain.loopbackAddress(), serverHandler);
        final Connection connection =
                open(transport("memory", mode, "+password?timeout=20s")).connect(listener.address(), clientHandler);

        // The server has no layer, so it receives the first handshake message and never responds.
        pollUntil(() -> !serverHandler.lengths.isEmpty());

        assertThat(connection.state()).isEqualTo(ConnectionState.CONNECTING);
        assertThat(connection.send(message, 0, 10)).isEqualTo(SendStatus.NOT_CONNECTED);
        assertThat(clientHandler.isOpened).isFalse();
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldOpenWhenHandshakeCompletes(final ThreadingMode mode) {
        final ConfiguredTransport transport = transport("memory", mode, "+password");
        final Listener listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
        final Connection connection = open(transport).connect(listener.address(), clientHandler);

        pollUntil(() -> clientHandler.isOpened && serverHandler.isOpened);
        assertThat(connection.send(message, 0, 20)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> !serverHandler.lengths.isEmpty());

        assertThat(serverHandler.lengths).containsExactly(20);
        assertThat(errors).isEmpty();
        assertThat(listener.rejectedCount()).isZero();
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldRetransmitLostHandshakeMessages(final ThreadingMode mode) {
        final ConfiguredTransport transport = transport("memory", mode, "+lossy?lost=3+password");
        final Listener listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
        final Connection connection = open(transport).connect(listener.address(), clientHandler);
        pollUntil(() -> clientHandler.isOpened && serverHandler.isOpened);

        assertThat(connection.send(message, 0, 20)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> !serverHandler.lengths.isEmpty());

        assertThat(serverHandler.lengths).containsExactly(20);
        assertThat(listener.droppedCount()).isEqualTo(3);
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldRejectOnlyTheConnectionWhoseHandshakeTimesOut(final ThreadingMode mode) {
        final ConfiguredTransport transport = transport("memory", mode, "+password?timeout=1500ms");
        final Listener listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
        final Connection connection = open(transport).connect(listener.address(), clientHandler);
        pollUntil(() -> serverHandler.isOpened && clientHandler.isOpened);
        final Recorder silent = new Recorder();
        open(transports.resolve("memory")).connect(listener.address(), silent);
        pollUntil(() -> silent.reason != null);

        assertThat(silent.reason).isEqualTo(CloseReason.PEER_CLOSED);
        assertThat(listener.rejectedCount()).isEqualTo(1);
        assertThat(serverHandler.reason).isNull(); // the handler never sees a connection that did not open
        assertThat(errors)
                .singleElement()
                .asString()
                .startsWith("password: connection from ")
                .endsWith(" closed: the handshake did not complete within 1500 ms");
        assertThat(connection.send(message, 0, 30)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> !serverHandler.lengths.isEmpty());
    }

    @ParameterizedTest
    @EnumSource(ThreadingMode.class)
    void shouldTimeOutIfServerDoesNotRespond(final ThreadingMode mode) {
        final ConfiguredTransport plain = transports.resolve("memory");
        final Listener listener = open(plain).listen(plain.loopbackAddress(), serverHandler);
        final Connection connection =
                open(transport("memory", mode, "+password?timeout=200ms")).connect(listener.address(), clientHandler);
        pollUntil(() -> clientHandler.reason != null);

        assertThat(clientHandler.reason).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(connection.closeReason()).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(connection.send(message, 0, 10)).isEqualTo(SendStatus.CLOSED);
        assertThat(clientHandler.isOpened).isFalse();
        assertThat(errors).singleElement().asString().contains("did not complete within 200 ms");
    }

    @Test
    void shouldRejectInvalidHandshakeMessage() {
        final ConfiguredTransport transport = transports.resolve("memory+password");
        final Listener listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
        final Connection rawClient = open(transports.resolve("memory")).connect(listener.address(), clientHandler);
        pollUntil(() -> clientHandler.isOpened);

        message.putByte(0, (byte) 5);
        assertThat(rawClient.send(message, 0, 1)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> clientHandler.reason != null);

        assertThat(listener.rejectedCount()).isEqualTo(1);
        assertThat(serverHandler.isOpened).isFalse();
        assertThat(serverHandler.reason).isNull();
    }

    @Test
    void shouldReportToClientThatServerAbortedHandshake() {
        final ConfiguredTransport plain = transports.resolve("memory");
        final Listener listener = open(plain).listen(plain.loopbackAddress(), serverHandler);
        open(transports.resolve("memory+password")).connect(listener.address(), clientHandler);
        pollUntil(() -> serverHandler.isOpened);

        serverHandler.connection.close();
        pollUntil(() -> clientHandler.reason != null);

        assertThat(clientHandler.reason).isEqualTo(CloseReason.PEER_CLOSED);
        assertThat(errors).singleElement().asString().contains(" was closed by the peer during the handshake");
    }

    @Test
    void shouldCountAllDropsAndReportTheFirst() {
        final ConfiguredTransport transport = transports.resolve("memory+lossy?lost=0+password");
        final Listener listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
        final ConfiguredTransport below = transports.resolve("memory+lossy?lost=0");
        final Connection rawClient = open(below).connect(listener.address(), clientHandler);
        pollUntil(() -> clientHandler.isOpened);
        sendHandshakeByte(rawClient, 1);
        pollUntil(() -> serverHandler.isOpened);

        sendHandshakeByte(rawClient, 9);
        sendHandshakeByte(rawClient, 9);
        message.putByte(0, (byte) 0);
        assertThat(rawClient.send(message, 0, 6)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> !serverHandler.lengths.isEmpty());

        assertThat(serverHandler.lengths).containsExactly(5);
        assertThat(listener.droppedCount()).isEqualTo(2);
        assertThat(listener.rejectedCount()).isZero();
        assertThat(errors)
                .singleElement()
                .asString()
                .endsWith(
                        " dropped a message (further drops are not reported): the message is not valid for this layer");
    }

    @Test
    void shouldOpenFromTheInnermostLayerOutwards() {
        final ConfiguredTransport transport = transports.resolve("memory+password+numbered+password");
        final Listener listener = open(transport).listen(transport.loopbackAddress(), serverHandler);
        final Connection connection = open(transport).connect(listener.address(), clientHandler);
        pollUntil(() -> clientHandler.isOpened && serverHandler.isOpened);

        assertThat(connection.send(message, 0, 20)).isEqualTo(SendStatus.ACCEPTED);
        pollUntil(() -> !serverHandler.lengths.isEmpty());
        assertThat(serverHandler.lengths).containsExactly(20);
    }

    private void sendHandshakeByte(final Connection rawClient, final int value) {
        message.putByte(0, (byte) value);
        assertThat(rawClient.send(message, 0, 1)).isEqualTo(SendStatus.ACCEPTED);
    }

    private ConfiguredTransport transport(final String name, final ThreadingMode mode, final String layers) {
        return transports.resolve(
                name + "?threading=" + (mode == ThreadingMode.INTERNAL ? "internal" : "caller") + layers);
    }

    private Node open(final ConfiguredTransport transport) {
        final Node node = transport.open(
                NodeContext.named("node" + nodes.size(), error -> errors.add(String.valueOf(error.getMessage()))));
        nodes.add(node);
        return node;
    }

    private void pollUntil(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - startNs)
                    .as("timed out; errors: %s", errors)
                    .isLessThan(TIMEOUT_NS);
            for (final Node node : nodes) {
                node.poll(10);
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    /** A handler that records its callbacks. */
    private static final class Recorder implements ConnectionHandler {
        private final List<Integer> lengths = new CopyOnWriteArrayList<>();
        private volatile Connection connection;
        private volatile boolean isOpened;
        private volatile CloseReason reason;

        @Override
        public void onOpen(final Connection opened) {
            connection = opened;
            isOpened = true;
        }

        @Override
        public Delivery onMessage(
                final Connection from, final DirectBuffer buffer, final int offset, final int length) {
            lengths.add(length);
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection closed, final CloseReason closeReason) {
            reason = closeReason;
        }
    }
}
