package io.fizeau.transports.layer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.Address;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class BatchLayerTest {
    private final AtomicInteger received = new AtomicInteger();
    private final AtomicReference<Node> polled = new AtomicReference<>();
    private final AtomicReference<Thread> poller = new AtomicReference<>();

    /** A send from the poll could deadlock: the send waits for the peer, and the peer for a poll. */
    @Test
    void shouldNotSendFromPollThatRacesWithFlusherStart() throws Exception {
        final ConfiguredTransport serverTransport = Transports.installed().resolve("tcp-nio+batch");
        final ConfiguredTransport clientTransport =
                Transports.installed().resolve("tcp-nio?threading=internal+batch?delay=1us");
        try (Node server = serverTransport.open(NodeContext.named("server", error -> {}));
                Listener listener =
                        server.listen(serverTransport.loopbackAddress(), (connection, buffer, offset, length) -> {
                            received.incrementAndGet();
                            return Delivery.CONSUMED;
                        });
                Node client = clientTransport.open(new NodeContext("client", this::newThread, error -> {}))) {
            final Connection connection =
                    client.connect(listener.address(), (from, buffer, offset, length) -> Delivery.CONSUMED);
            await().until(() -> server.poll(1) >= 0 && connection.state() == ConnectionState.OPEN);
            polled.set(client);
            assertThat(connection.send(new UnsafeBuffer(new byte[32]), 0, 32)).isEqualTo(SendStatus.ACCEPTED);
            poller.get().join();
            for (int i = 0; i < 100; i++) {
                server.poll(1);
            }
            assertThat(received).hasValue(0);
            connection.flush();
            await().until(() -> server.poll(1) >= 0 && received.get() == 1);
        }
    }

    /** Waiting for a lock can consume the unpark permit that was meant to stop the flusher. */
    @Test
    void shouldStopFlusherWhenSendConsumesUnparkPermit() throws Exception {
        final ConfiguredTransport transport = Transports.installed().resolve("tcp-nio?threading=internal");
        final BatchLayer layer = new BatchLayer();
        try (Node server = transport.open(NodeContext.named("server", error -> {}));
                Listener listener = server.listen(
                        transport.loopbackAddress(), (connection, buffer, offset, length) -> Delivery.CONSUMED)) {
            final PermitConsumingNode below =
                    new PermitConsumingNode(transport.open(NodeContext.named("below", error -> {})));
            final Node client = layer.wrap(
                    Settings.of("batch", layer.options(), Map.of()),
                    transport.guarantees(),
                    below,
                    NodeContext.named("client", error -> {}));
            below.closingThread = new Thread(client::close);
            final Connection connection =
                    client.connect(listener.address(), (from, buffer, offset, length) -> Delivery.CONSUMED);
            await().until(() -> connection.state() == ConnectionState.OPEN);
            assertThat(connection.send(new UnsafeBuffer(new byte[32]), 0, 32)).isEqualTo(SendStatus.ACCEPTED);
            await().until(() -> below.closingThread.getState() == Thread.State.TERMINATED);
        }
    }

    /** A delegating node whose send triggers a close and then consumes the sending thread's unpark permit. */
    private static final class PermitConsumingNode implements Node {
        private final Node node;
        private volatile boolean isClosed;
        private Thread closingThread;

        PermitConsumingNode(final Node node) {
            this.node = node;
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            return node.listen(address, handler);
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            final LayeredConnection connection = new LayeredConnection(handler) {
                @Override
                public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
                    closingThread.start();
                    while (!isClosed || closingThread.getState() != Thread.State.WAITING) {
                        Thread.onSpinWait();
                    }
                    LockSupport.parkNanos(1);
                    return super.send(buffer, offset, length);
                }

                @Override
                public int maxMessageBytes() {
                    return underlying().maxMessageBytes();
                }
            };
            connection.bind(node.connect(address, connection));
            return connection;
        }

        @Override
        public int poll(final int limit) {
            return node.poll(limit);
        }

        @Override
        public void close() {
            node.close();
            isClosed = true;
        }
    }

    /** Replaces the flusher with a no-op thread, after starting a poll that blocks on the node's lock. */
    private Thread newThread(final Runnable task) {
        final Node client = polled.get();
        if (client == null) {
            return new Thread(task);
        }
        final Thread poll = new Thread(() -> client.poll(1));
        poller.set(poll);
        poll.start();
        await().until(() -> poll.getState() == Thread.State.BLOCKED);
        return new Thread(() -> {});
    }
}
