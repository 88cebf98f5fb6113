package io.fizeau.core.callback;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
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
    private static final int MESSAGE_BYTES = CallbackConnection.MOST_QUEUED_BYTES / 8;

    private final List<String> events = new ArrayList<>();
    private Delivery answer = Delivery.CONSUMED;

    private final CallbackConnection connection = new CallbackConnection(new Handler(), error -> events.add("error")) {
        @Override
        protected SendStatus write(DirectBuffer buffer, int offset, int length) {
            return SendStatus.ACCEPTED;
        }

        @Override
        protected void disconnect() {
            events.add("disconnect");
        }

        @Override
        protected void stopReading() {
            events.add("stop");
        }

        @Override
        protected void goOnReading() {
            events.add("go on");
        }

        @Override
        public Address remoteAddress() {
            return HostPort.loopback();
        }

        @Override
        public int maxMessageBytes() {
            return MESSAGE_BYTES;
        }
    };

    private final class Handler implements ConnectionHandler {
        @Override
        public void onOpen(Connection opened) {
            events.add("open");
        }

        @Override
        public Delivery onMessage(Connection from, DirectBuffer buffer, int offset, int length) {
            events.add(answer + " " + length);
            return answer;
        }

        @Override
        public void onClosed(Connection closed, CloseReason reason) {
            events.add("closed " + reason);
        }
    }

    @Test
    void shouldCloseInsteadOfQueueingBeyondTheMemoryBudget() {
        MemoryBudget heap = MemoryBudget.ofProcess(false);
        connection.opened();
        byte[] message = new byte[16 << 20];
        long baselineBytes = heap.usedBytes();
        for (long bytes = 0; bytes < Runtime.getRuntime().maxMemory(); bytes += message.length) {
            connection.received(message);
        }
        connection.poll(Integer.MAX_VALUE);

        assertThat(events).containsOnlyOnce("error").endsWith("closed FAILED");
        assertThat(heap.usedBytes()).isEqualTo(baselineBytes);
    }

    @Test
    void shouldCallTheHandlerInPollsOnly() {
        connection.opened();
        connection.received(new byte[3]);
        connection.ended(CloseReason.PEER_CLOSED);
        assertThat(events).isEmpty();

        assertThat(connection.poll(9)).isEqualTo(3);

        assertThat(events).containsExactly("open", "CONSUMED 3", "disconnect", "closed PEER_CLOSED");
        assertThat(connection.state()).isEqualTo(ConnectionState.CLOSED);
    }

    @Test
    void shouldDeliverAMessageAgainUntilItIsTaken() {
        connection.opened();
        connection.received(new byte[3]);
        connection.received(new byte[4]);
        answer = Delivery.RETRY;
        connection.poll(9);
        answer = Delivery.CONSUMED;

        connection.poll(9);

        assertThat(events).containsExactly("open", "RETRY 3", "CONSUMED 3", "CONSUMED 4");
    }

    @Test
    void shouldStopTheLibraryWhileTheQueueIsFull() {
        connection.opened();
        for (int i = 0; i < 12; i++) {
            connection.received(new byte[MESSAGE_BYTES]);
        }
        assertThat(events).containsExactly("stop");

        connection.poll(8); // the opening and seven messages
        connection.poll(0);
        assertThat(events).doesNotContain("go on");
        connection.poll(1);
        connection.poll(0);

        assertThat(events).endsWith("go on").containsOnlyOnce("stop");
    }

    @Test
    void shouldForgetWhatComesAfterTheClose() {
        connection.opened();
        connection.poll(1);
        connection.close();
        connection.received(new byte[3]);
        connection.ended(CloseReason.PEER_CLOSED);

        assertThat(connection.poll(9)).isZero();

        assertThat(events).containsExactly("open", "disconnect", "closed LOCAL");
    }
}
