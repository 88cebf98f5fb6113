package io.fizeau.core.callback;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class CallbackConnectionTest {
    private static final int MESSAGE_BYTES = CallbackConnection.MAX_QUEUED_BYTES / 8 - 64;

    private final List<String> events = new ArrayList<>();
    private Delivery delivery = Delivery.CONSUMED;
    private DirectBuffer lastBuffer;

    private final FakeNode node = new FakeNode(ThreadingMode.CALLER);
    private final CallbackConnection connection = node.newConnection();

    /** A library whose event loop and timer are queues of tasks. */
    private final class FakeNode extends CallbackNode {
        final Queue<Runnable> loop = new ArrayDeque<>();
        final Queue<Runnable> timer = new ArrayDeque<>();
        boolean mayBlock;

        FakeNode(ThreadingMode mode) {
            super(NodeContext.named("test", error -> events.add("error")), mode);
        }

        CallbackConnection newConnection() {
            return add(new CallbackConnection(this, HostPort.loopback(), MESSAGE_BYTES, new Handler(), false) {
                @Override
                protected SendStatus write(DirectBuffer buffer, int offset, int length) {
                    return SendStatus.ACCEPTED;
                }

                @Override
                protected void disconnect() {
                    events.add("disconnect");
                }

                @Override
                protected void pauseReading() {
                    events.add("stop");
                }

                @Override
                protected void resumeReading() {
                    events.add("resume");
                }
            });
        }

        @Override
        protected int pollLibrary(boolean isBlockingAllowed) {
            mayBlock = isBlockingAllowed;
            while (!loop.isEmpty()) {
                loop.remove().run();
            }
            return 0;
        }

        @Override
        protected void schedule(Runnable task, long delayNs) {
            timer.add(task);
        }

        @Override
        protected void closeLibrary() {}

        @Override
        public Listener listen(Address address, ConnectionHandler handler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Connection connect(Address address, ConnectionHandler handler) {
            throw new UnsupportedOperationException();
        }
    }

    private final class Handler implements ConnectionHandler {
        @Override
        public void onOpen(Connection opened) {
            events.add("open");
        }

        @Override
        public Delivery onMessage(Connection from, DirectBuffer buffer, int offset, int length) {
            lastBuffer = buffer;
            events.add(delivery + " " + length);
            return delivery;
        }

        @Override
        public void onClosed(Connection closed, CloseReason reason) {
            events.add("closed " + reason);
        }
    }

    @Test
    void shouldCloseInsteadOfQueueingBeyondTheMemoryBudget() {
        MemoryBudget heap = MemoryBudget.ofProcess(false);
        connection.dispatchOpen();
        byte[] message = new byte[16 << 20];
        long baselineBytes = heap.usedBytes();
        for (long bytes = 0; bytes < Runtime.getRuntime().maxMemory(); bytes += message.length) {
            connection.dispatchMessage(message);
        }
        connection.poll(Integer.MAX_VALUE);

        assertThat(events).containsOnlyOnce("error").endsWith("closed FAILED");
        assertThat(heap.usedBytes()).isEqualTo(baselineBytes);
    }

    @Test
    void shouldDeliverTheLibrarysBufferDuringAPollAndCopyOnlyBeyondTheLimit() {
        UnsafeBuffer libraryBuffer = new UnsafeBuffer(new byte[8]);
        node.loop.add(connection::dispatchOpen);
        node.loop.add(() -> connection.dispatchMessage(libraryBuffer, 0, 3));
        node.loop.add(() -> connection.dispatchMessage(libraryBuffer, 3, 4));

        assertThat(node.poll(2)).isEqualTo(2);
        assertThat(events).containsExactly("open", "CONSUMED 3");
        assertThat(lastBuffer).isSameAs(libraryBuffer);

        assertThat(node.poll(2)).isEqualTo(1);
        assertThat(events).endsWith("CONSUMED 4");
        assertThat(lastBuffer).isNotSameAs(libraryBuffer);
    }

    @Test
    void shouldQueueTheEventsOfOtherConnectionsWhenOneIsPolled() {
        node.loop.add(node.newConnection()::dispatchOpen);

        assertThat(connection.poll(9)).isZero();
        assertThat(events).isEmpty();
        assertThat(node.poll(9)).isEqualTo(1);
        assertThat(events).containsExactly("open");
    }

    @Test
    void shouldNotBlockWhileAMessageAwaitsRedelivery() {
        connection.dispatchOpen();
        connection.dispatchMessage(new byte[3]);
        delivery = Delivery.RETRY;
        node.poll(9);
        node.poll(9);
        assertThat(node.mayBlock).isFalse();

        delivery = Delivery.CONSUMED;
        node.poll(9);
        node.poll(9);
        assertThat(node.mayBlock).isTrue();
    }

    @Test
    void shouldRunTheHandlerOnInternalThreadsAndRedeliverInOrder() {
        FakeNode internalNode = new FakeNode(ThreadingMode.INTERNAL);
        CallbackConnection internal = internalNode.newConnection();
        internal.dispatchOpen();
        delivery = Delivery.RETRY;
        internal.dispatchMessage(new byte[3]);
        delivery = Delivery.CONSUMED;
        internal.dispatchMessage(new byte[4]);
        assertThat(events).containsExactly("open", "RETRY 3");

        internalNode.timer.remove().run();
        internal.dispatchMessage(new byte[5]);

        assertThat(events).endsWith("CONSUMED 3", "CONSUMED 4", "CONSUMED 5");
        assertThat(internalNode.timer).isEmpty();
    }

    @Test
    void shouldCallTheHandlerInPollsOnly() {
        connection.dispatchOpen();
        connection.dispatchMessage(new byte[3]);
        connection.dispatchClose(CloseReason.PEER_CLOSED);
        assertThat(events).isEmpty();

        assertThat(connection.poll(9)).isEqualTo(3);

        assertThat(events).containsExactly("open", "CONSUMED 3", "disconnect", "closed PEER_CLOSED");
        assertThat(connection.state()).isEqualTo(ConnectionState.CLOSED);
    }

    @Test
    void shouldRedeliverMessageUntilConsumed() {
        connection.dispatchOpen();
        connection.dispatchMessage(new byte[3]);
        connection.dispatchMessage(new byte[4]);
        delivery = Delivery.RETRY;
        connection.poll(9);
        delivery = Delivery.CONSUMED;

        connection.poll(9);

        assertThat(events).containsExactly("open", "RETRY 3", "CONSUMED 3", "CONSUMED 4");
    }

    @Test
    void shouldPauseReadingWhileQueueIsFull() {
        connection.dispatchOpen();
        for (int i = 0; i < 12; i++) {
            connection.dispatchMessage(new byte[MESSAGE_BYTES]);
        }
        assertThat(events).containsExactly("stop");

        connection.poll(8); // the open event and seven messages
        assertThat(events).doesNotContain("resume");
        connection.poll(1);

        assertThat(events).endsWith("resume").containsOnlyOnce("stop");
    }

    @Test
    void shouldIgnoreEventsAfterClose() {
        connection.dispatchOpen();
        connection.poll(1);
        connection.close();
        connection.dispatchMessage(new byte[3]);
        connection.dispatchClose(CloseReason.PEER_CLOSED);

        assertThat(connection.poll(9)).isZero();

        assertThat(events).containsExactly("open", "disconnect", "closed LOCAL");
    }
}
