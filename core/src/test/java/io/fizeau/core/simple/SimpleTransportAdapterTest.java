package io.fizeau.core.simple;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.management.ThreadMXBean;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.IoModel;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.WireProtocol;
import java.io.EOFException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ProtocolException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

class SimpleTransportAdapterTest {
    private static final DirectBuffer MESSAGE = new UnsafeBuffer(new byte[96]);

    private final List<Throwable> errors = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final FakeChannel channel = new FakeChannel();
    private final Acceptor acceptor = new Acceptor() {
        @Override
        protected int port() {
            return 7;
        }

        @Override
        protected void close() {
            events.add("acceptor closed");
        }
    };
    private volatile boolean isRetrying;
    private volatile int consumedCount;

    @Test
    void shouldFlushEachMessageByDefault() {
        try (Node node = open(IoModel.POLLED, "")) {
            send(connect(node), 25);
            assertThat(channel.flushCount).isEqualTo(25);
        }
    }

    @Test
    void shouldFlushBeforeABatchExceedsItsSize() {
        try (Node node = open(IoModel.POLLED, "?sends=batched&batchBytes=1k")) {
            Connection connection = connect(node);
            send(connection, 25);
            assertThat(channel.flushCount).as("ten framed messages fit a batch").isEqualTo(2);

            connection.flush();
            connection.flush();
            assertThat(channel.flushCount).isEqualTo(3);
            assertThat(connection.counters())
                    .isEqualTo(Map.of(Connection.BATCHES, 2L, Connection.BATCHED_BYTES, 2_000L));
        }
    }

    @Test
    void shouldNotReadWhileItHasABacklog() {
        try (Node node = open(IoModel.POLLED, "")) {
            Connection connection = connect(node);
            channel.messagesPerPoll = 3;
            isRetrying = true;
            assertThat(connection.poll(10) + connection.poll(10)).isZero();

            isRetrying = false;
            channel.messagesPerPoll = 100;
            assertThat(List.of(connection.poll(2), connection.poll(2))).containsExactly(2, 1);
        }
    }

    static Stream<Arguments> failures() {
        return Stream.of(
                Arguments.of(new EOFException(), CloseReason.PEER_CLOSED, 0),
                Arguments.of(new ProtocolException(), CloseReason.PROTOCOL_ERROR, 1),
                Arguments.of(new IOException(), CloseReason.PEER_LOST, 1),
                Arguments.of(new IllegalStateException(), CloseReason.FAILED, 1));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void shouldDeliverTheBacklogBeforeAFailure(Exception failure, CloseReason reason, int errorCount) {
        try (Node node = open(IoModel.POLLED, "")) {
            Connection connection = connect(node);
            channel.messagesPerPoll = 3;
            channel.failure = failure;

            for (int i = 0; i < 5; i++) {
                connection.poll(1);
            }

            assertThat(consumedCount).isEqualTo(3);
            assertThat(connection.closeReason()).isEqualTo(reason);
            assertThat(errors).hasSize(errorCount);
        }
        assertThat(events).containsExactly("channel closed");
    }

    @Test
    void shouldCloseAChannelOnlyAfterItsPollHasReturned() {
        try (Node node = open(IoModel.POLLED, "")) {
            Connection connection = node.connect(HostPort.loopback(), (from, buffer, offset, length) -> {
                from.close();
                events.add("handled");
                return Delivery.CONSUMED;
            });
            node.poll(1);
            channel.messagesPerPoll = 2;

            connection.poll(2);

            assertThat(events).containsExactly("handled", "channel closed");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"POLLED", "LIBRARY_CALLBACKS"})
    void shouldKeepEarlyEventsAndCloseTheAcceptorLast(IoModel model) {
        channel.deliver(new byte[1]);
        acceptor.accept(channel);
        try (Node node = open(model, "")) {
            Listener listener = node.listen(HostPort.loopback(), handler());
            node.poll(1);
            listener.close();

            assertThat(consumedCount).isEqualTo(1);
            assertThat(listener.acceptedCount()).isEqualTo(1);
            assertThat(events).isEmpty();
        }
        assertThat(events).containsExactly("channel closed", "acceptor closed");
    }

    @Test
    void shouldRunTheHandlerOnTheLibrarysThreadAndRedeliver() {
        try (Node node = open(IoModel.LIBRARY_CALLBACKS, "")) {
            connect(node);
            channel.deliver(MESSAGE, 0, 8);
            assertThat(consumedCount).isEqualTo(1);

            isRetrying = true;
            channel.deliver(MESSAGE, 0, 8);
            isRetrying = false;
            await().until(() -> consumedCount == 2);
        }
    }

    @Test
    void shouldNameTheModelThatACallbackNeeds() {
        try (Node node = open(IoModel.POLLED, "")) {
            connect(node);

            assertThatThrownBy(CompletableFuture.runAsync(() -> channel.deliver(new byte[1]))::join)
                    .hasMessageContaining("IoModel.LIBRARY_CALLBACKS");
        }
    }

    @Test
    void shouldAllocateNothingPerMessageEvenBeyondThePollLimit() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Node node = open(IoModel.POLLED, "")) {
            Connection connection = connect(node);
            channel.messagesPerPoll = 4;
            long allocatedBytes = 0;
            for (int pass = 0; pass < 2; pass++) {
                allocatedBytes = -threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < 10_000; i++) {
                    connection.send(MESSAGE, 0, MESSAGE.capacity());
                    connection.poll(1);
                }
                allocatedBytes += threads.getCurrentThreadAllocatedBytes();
            }

            assertThat(consumedCount).isEqualTo(20_000);
            assertThat(allocatedBytes).isLessThan(10_000);
        }
    }

    private static void send(Connection connection, int count) {
        for (int i = 0; i < count; i++) {
            assertThat(connection.send(MESSAGE, 0, MESSAGE.capacity())).isEqualTo(SendStatus.ACCEPTED);
        }
    }

    private Connection connect(Node node) {
        Connection connection = node.connect(HostPort.loopback(), handler());
        node.poll(1);
        return connection;
    }

    @SuppressWarnings("NonAtomicVolatileUpdate") // one thread delivers at a time
    private ConnectionHandler handler() {
        return (connection, buffer, offset, length) -> {
            if (isRetrying) {
                return Delivery.RETRY;
            }
            consumedCount++;
            return Delivery.CONSUMED;
        };
    }

    private Node open(IoModel model, String options) {
        SimpleTransport transport = new SimpleTransport() {
            @Override
            public TransportDescription describe() {
                return new TransportDescription("fake", "", WireProtocol.OTHER, 100).ioModel(model);
            }

            @Override
            public Acceptor listen(Endpoint endpoint) {
                return acceptor;
            }

            @Override
            public MessageChannel connect(Endpoint endpoint) {
                return channel;
            }
        };
        return Transports.of(List.of(new SimpleTransportAdapter(transport)), List.of())
                .resolve("fake" + options)
                .open(NodeContext.named("test", errors::add));
    }

    private final class FakeChannel extends MessageChannel {
        int messagesPerPoll;
        int flushCount;

        @Nullable
        Exception failure;

        @Override
        protected boolean offer(DirectBuffer message, int offset, int length) {
            return true;
        }

        @Override
        protected boolean flush() {
            flushCount++;
            return true;
        }

        @Override
        protected void poll() throws Exception {
            for (int i = 0; i < messagesPerPoll; i++) {
                deliver(MESSAGE, 0, MESSAGE.capacity());
            }
            if (failure != null) {
                throw failure;
            }
        }

        @Override
        protected void close() {
            events.add("channel closed");
        }
    }
}
