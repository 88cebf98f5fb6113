package io.fizeau.core.layer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.tck.faulty.Fault;
import io.fizeau.core.tck.faulty.MemoryTransport;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TransformLayerTest {
    private static final int POLLS = 20;

    private final Transports transports =
            Transports.of(List.of(new MemoryTransport(Fault.NONE)), List.of(new NumberedLayer()));
    private final ConfiguredTransport plain = transports.resolve("memory");
    private final ConfiguredTransport layered = transports.resolve("memory+numbered");
    private final Node plainNode = plain.open(NodeContext.named("plain", error -> {}));
    private final Node layeredNode = layered.open(NodeContext.named("layered", error -> {}));
    private final Recorder serverHandler = new Recorder();
    private final Recorder clientHandler = new Recorder();
    private final UnsafeBuffer message = new UnsafeBuffer(new byte[64 << 10]);

    @AfterEach
    void close() {
        layeredNode.close();
        plainNode.close();
    }

    @Test
    void shouldReduceMaxMessageLengthByMaxOverhead() {
        final int below = plain.guarantees().maxMessageBytes();
        final int maxBytes = layered.guarantees().maxMessageBytes();

        assertThat(maxBytes + Long.BYTES + maxBytes / 100).isLessThanOrEqualTo(below);
        assertThat(maxBytes + 1 + Long.BYTES + (maxBytes + 1) / 100).isGreaterThan(below);
        assertThat(layered.guarantees().has(Guarantee.ORDERED)).isTrue();
    }

    @Test
    void shouldRejectTransportWhoseMaxMessageIsTooSmall() {
        final Guarantees tiny = Guarantees.of(8, Guarantee.KEEPS_BOUNDARIES);

        assertThatThrownBy(() -> new NumberedLayer().guarantees(settings(), tiny))
                .isInstanceOf(TransportException.class)
                .hasMessage(
                        "layer numbered does not fit: a 1-byte message may grow by 8 bytes, but the max message length"
                                + " of the underlying transport is 8");
    }

    @Test
    void shouldRejectTransportWithoutMessageBoundaries() {
        assertThatThrownBy(() -> new NumberedLayer().guarantees(settings(), Guarantees.of(1_000)))
                .hasMessage("layer numbered requires a transport that preserves message boundaries");
    }

    @Test
    void shouldReturnTooLongWithoutSending() {
        final Listener listener = layeredNode.listen(layered.loopbackAddress(), serverHandler);
        final Connection connection = layeredNode.connect(listener.address(), clientHandler);
        poll();

        assertThat(connection.maxMessageBytes()).isEqualTo(layered.guarantees().maxMessageBytes());
        assertThat(connection.send(message, 0, connection.maxMessageBytes() + 1))
                .isEqualTo(SendStatus.TOO_LONG);
        assertThat(connection.send(message, 0, connection.maxMessageBytes())).isEqualTo(SendStatus.ACCEPTED);
        poll();
        assertThat(serverHandler.lengths).containsExactly(connection.maxMessageBytes());
    }

    @Test
    void shouldRejectClientWithoutTheLayer() {
        final Listener listener = layeredNode.listen(layered.loopbackAddress(), serverHandler);
        final Connection rawClient = plainNode.connect(listener.address(), clientHandler);
        poll();

        assertThat(rawClient.send(message, 0, 3)).isEqualTo(SendStatus.ACCEPTED);
        assertThat(rawClient.send(message, 0, 30)).isEqualTo(SendStatus.ACCEPTED);
        poll();

        assertThat(serverHandler.lengths).isEmpty();
        assertThat(serverHandler.reason).isEqualTo(CloseReason.PROTOCOL_ERROR);
        assertThat(serverHandler.connection.closeReason()).isEqualTo(CloseReason.PROTOCOL_ERROR);
        assertThat(listener.rejectedCount()).isEqualTo(1);
        assertThat(clientHandler.reason).isEqualTo(CloseReason.PEER_CLOSED);
    }

    @Test
    void shouldCountAllDropsAndReportTheFirst() {
        final List<Throwable> errors = new ArrayList<>();
        try (Node node =
                transports.resolve("memory+numbered?drops=true").open(NodeContext.named("node", errors::add))) {
            final Listener listener = node.listen(layered.loopbackAddress(), serverHandler);
            final Connection rawClient = plainNode.connect(listener.address(), clientHandler);
            poll(node);

            for (final int length : new int[] {1, 2, 3, Long.BYTES + 5}) {
                assertThat(rawClient.send(message, 0, length)).isEqualTo(SendStatus.ACCEPTED);
            }
            poll(node);

            assertThat(serverHandler.lengths).containsExactly(5);
            assertThat(serverHandler.reason).isNull();
            assertThat(listener.droppedCount()).isEqualTo(3);
            assertThat(listener.rejectedCount()).isZero();
            assertThat(errors)
                    .singleElement()
                    .asString()
                    .endsWith(
                            " dropped a message (further drops are not reported): the message is not valid for this layer");
        }
    }

    @Test
    void shouldCloseConnectionToServerWithoutTheLayer() {
        final Listener listener = plainNode.listen(plain.loopbackAddress(), serverHandler);
        layeredNode.connect(listener.address(), clientHandler);
        poll();

        serverHandler.connection.send(message, 0, 3);
        poll();

        assertThat(clientHandler.reason).isEqualTo(CloseReason.PROTOCOL_ERROR);
        assertThat(listener.rejectedCount()).isZero();
    }

    @Test
    void shouldKeepTheUsersAttachment() {
        final Listener listener = layeredNode.listen(layered.loopbackAddress(), serverHandler);
        final Connection connection = layeredNode.connect(listener.address(), clientHandler);
        connection.attach("mine");
        poll();
        serverHandler.connection.attach("yours");
        connection.send(message, 0, 10);
        poll();

        assertThat(serverHandler.lengths).containsExactly(10);
        assertThat(connection.attachment()).isEqualTo("mine");
        assertThat(serverHandler.connection.attachment()).isEqualTo("yours");
        assertThat(clientHandler.connection).isSameAs(connection);
    }

    @Test
    void shouldPropagateUnreachable() {
        final Address unboundAddress = layered.loopbackAddress();
        final Connection connection = layeredNode.connect(unboundAddress, clientHandler);

        assertThat(connection.send(message, 0, 10)).isEqualTo(SendStatus.NOT_CONNECTED);
        assertThat(connection.send(message, 0, 60_000)).isEqualTo(SendStatus.NOT_CONNECTED);
        poll();

        assertThat(clientHandler.reason).isEqualTo(CloseReason.UNREACHABLE);
        assertThat(connection.send(message, 0, 60_000)).isEqualTo(SendStatus.CLOSED);
        assertThat(connection.remoteAddress()).isEqualTo(unboundAddress);
    }

    private static Settings settings() {
        return Settings.of("numbered", List.of(NumberedLayer.COPIES), Map.of());
    }

    private void poll() {
        poll(layeredNode);
    }

    private void poll(final Node node) {
        for (int i = 0; i < POLLS; i++) {
            plainNode.poll(10);
            node.poll(10);
        }
    }

    /** A handler that records its callbacks. */
    private static final class Recorder implements ConnectionHandler {
        private final List<Integer> lengths = new ArrayList<>();
        private Connection connection;
        private CloseReason reason;

        @Override
        public void onOpen(final Connection opened) {
            connection = opened;
        }

        @Override
        public Delivery onMessage(
                final Connection from, final DirectBuffer buffer, final int offset, final int length) {
            lengths.add(length);
            return Delivery.CONSUMED;
        }

        @Override
        public void onClosed(final Connection closed, final CloseReason closeReason) {
            connection = closed;
            reason = closeReason;
        }
    }
}
