package io.fizeau.core.callback;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;

class CallbackConnectionTest {
    private static final int MESSAGE_BYTES = CallbackConnection.MAX_QUEUED_BYTES / 8;

    private final List<String> events = new ArrayList<>();
    private Delivery delivery = Delivery.CONSUMED;

    private final CallbackConnection connection =
            new CallbackConnection(
                    HostPort.loopback(), MESSAGE_BYTES, new Handler(), error -> events.add("error"), false) {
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
            };

    private final class Handler implements ConnectionHandler {
        @Override
        public void onOpen(Connection opened) {
            events.add("open");
        }

        @Override
        public Delivery onMessage(Connection from, DirectBuffer buffer, int offset, int length) {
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
        connection.enqueueOpen();
        byte[] message = new byte[16 << 20];
        long baselineBytes = heap.usedBytes();
        for (long bytes = 0; bytes < Runtime.getRuntime().maxMemory(); bytes += message.length) {
            connection.enqueueMessage(message);
        }
        connection.poll(Integer.MAX_VALUE);

        assertThat(events).containsOnlyOnce("error").endsWith("closed FAILED");
        assertThat(heap.usedBytes()).isEqualTo(baselineBytes);
    }

    @Test
    void shouldCallTheHandlerInPollsOnly() {
        connection.enqueueOpen();
        connection.enqueueMessage(new byte[3]);
        connection.enqueueClose(CloseReason.PEER_CLOSED);
        assertThat(events).isEmpty();

        assertThat(connection.poll(9)).isEqualTo(3);

        assertThat(events).containsExactly("open", "CONSUMED 3", "disconnect", "closed PEER_CLOSED");
        assertThat(connection.state()).isEqualTo(ConnectionState.CLOSED);
    }

    @Test
    void shouldRedeliverMessageUntilConsumed() {
        connection.enqueueOpen();
        connection.enqueueMessage(new byte[3]);
        connection.enqueueMessage(new byte[4]);
        delivery = Delivery.RETRY;
        connection.poll(9);
        delivery = Delivery.CONSUMED;

        connection.poll(9);

        assertThat(events).containsExactly("open", "RETRY 3", "CONSUMED 3", "CONSUMED 4");
    }

    @Test
    void shouldPauseReadingWhileQueueIsFull() {
        connection.enqueueOpen();
        for (int i = 0; i < 12; i++) {
            connection.enqueueMessage(new byte[MESSAGE_BYTES]);
        }
        assertThat(events).containsExactly("stop");

        connection.poll(8); // the open event and seven messages
        connection.poll(0);
        assertThat(events).doesNotContain("resume");
        connection.poll(1);
        connection.poll(0);

        assertThat(events).endsWith("resume").containsOnlyOnce("stop");
    }

    @Test
    void shouldIgnoreEventsAfterClose() {
        connection.enqueueOpen();
        connection.poll(1);
        connection.close();
        connection.enqueueMessage(new byte[3]);
        connection.enqueueClose(CloseReason.PEER_CLOSED);

        assertThat(connection.poll(9)).isZero();

        assertThat(events).containsExactly("open", "disconnect", "closed LOCAL");
    }
}
