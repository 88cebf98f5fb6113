package io.fizeau.bench.fork.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.bench.protocol.EchoHandler;
import io.fizeau.bench.protocol.MessageCheck;
import io.fizeau.bench.protocol.ServerRole;
import io.fizeau.bench.protocol.ServiceTime;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests the server's fan-out while receivers join and leave. */
class EchoHandlerFanOutTest {
    private static final int RUN = 3;
    private static final int PHASE = 1;
    private static final int MESSAGE_BYTES = 64;

    private final EchoHandler echoHandler = new EchoHandler(true, ServiceTime.NONE, true);
    private final List<Receiver> receivers = new ArrayList<>();
    private final Receiver publisher = connect(ServerRole.PUBLISHER, RUN);

    @Test
    void shouldDropOnlyTheCopyOfABackPressuredLossySubscriber() {
        receivers.add(connect(ServerRole.LOSSY_SUBSCRIBER, RUN));
        join(2);
        receivers.get(0).backPressureCount = 1;

        assertThat(publish()).isEqualTo(Delivery.CONSUMED);
        assertThat(publish()).isEqualTo(Delivery.CONSUMED);

        assertThat(receivers).extracting(receiver -> receiver.copies).containsExactly(1, 2, 2);
    }

    @Test
    void shouldSendNeitherToThePublisherNorToAnotherRun() {
        Receiver stranger = connect(ServerRole.SUBSCRIBER, RUN + 1);

        assertThat(publish()).isEqualTo(Delivery.CONSUMED);

        assertThat(stranger.copies).isZero();
        assertThat(publisher.copies).isZero();
    }

    @Test
    void shouldNotSkipReceiverWhenAnotherLeavesDuringBackPressure() {
        join(4);
        receivers.get(1).backPressureCount = 1;

        assertThat(publish()).isEqualTo(Delivery.RETRY);
        leave(receivers.get(0));
        assertThat(publish()).isEqualTo(Delivery.CONSUMED);

        assertThat(receivers).extracting(receiver -> receiver.copies).containsExactly(1, 1, 1, 1);
    }

    @Test
    void shouldSendToRemainingReceiversWhenOthersLeave() {
        join(4);
        receivers.get(1).onSend = () -> {
            leave(receivers.get(3));
            leave(receivers.get(0));
        };

        assertThat(publish()).isEqualTo(Delivery.CONSUMED);
        assertThat(publish()).isEqualTo(Delivery.CONSUMED);

        assertThat(receivers).extracting(receiver -> receiver.copies).containsExactly(1, 2, 2, 0);
    }

    @Test
    void shouldSendOnlyNextMessageToNewReceiver() {
        join(2);
        receivers.get(1).backPressureCount = 1;

        assertThat(publish()).isEqualTo(Delivery.RETRY);
        join(1);
        assertThat(publish()).isEqualTo(Delivery.CONSUMED);
        assertThat(receivers).extracting(receiver -> receiver.copies).containsExactly(1, 1, 0);

        assertThat(publish()).isEqualTo(Delivery.CONSUMED);
        assertThat(receivers).extracting(receiver -> receiver.copies).containsExactly(2, 2, 1);
    }

    private void join(int count) {
        for (int i = 0; i < count; i++) {
            receivers.add(connect(ServerRole.SUBSCRIBER, RUN));
        }
    }

    private Receiver connect(ServerRole role, int runId) {
        Receiver receiver = new Receiver();
        echoHandler.onOpen(receiver);
        UnsafeBuffer begin = new UnsafeBuffer(new byte[ControlFrame.FRAME_BYTES]);
        ControlFrame.writeBegin(
                begin, 0, runId, PHASE, EchoHandler.roleBits(role, MessageCheck.SEQUENCE), MESSAGE_BYTES, 0);
        echoHandler.onMessage(receiver, begin, 0, ControlFrame.FRAME_BYTES);
        receiver.copies = 0;
        return receiver;
    }

    private void leave(Receiver receiver) {
        receiver.isOpen = false;
        echoHandler.onClosed(receiver, CloseReason.PEER_CLOSED);
    }

    private Delivery publish() {
        UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
        BenchmarkFrame.writeHeader(message, 0, RUN, PHASE, 0, 0, MESSAGE_BYTES);
        return echoHandler.onMessage(publisher, message, 0, MESSAGE_BYTES);
    }

    private static final class Receiver implements Connection {
        private boolean isOpen = true;
        private int backPressureCount;
        private int copies;
        private Runnable onSend = () -> {};
        private @Nullable Object attachment;

        @Override
        public SendStatus send(DirectBuffer buffer, int offset, int length) {
            if (!isOpen) {
                return SendStatus.CLOSED;
            }
            if (backPressureCount-- > 0) {
                return SendStatus.BACK_PRESSURED;
            }
            copies++;
            Runnable task = onSend;
            onSend = () -> {};
            task.run();
            return SendStatus.ACCEPTED;
        }

        @Override
        public SendStatus flush() {
            return SendStatus.ACCEPTED;
        }

        @Override
        public int poll(int limit) {
            return 0;
        }

        @Override
        public ConnectionState state() {
            return isOpen ? ConnectionState.OPEN : ConnectionState.CLOSED;
        }

        @Override
        public @Nullable CloseReason closeReason() {
            return isOpen ? null : CloseReason.PEER_CLOSED;
        }

        @Override
        public ThreadingMode threadingMode() {
            return ThreadingMode.CALLER;
        }

        @Override
        public int maxMessageBytes() {
            return MESSAGE_BYTES;
        }

        @Override
        public Address remoteAddress() {
            return HostPort.loopback();
        }

        @Override
        public void attach(@Nullable Object user) {
            attachment = user;
        }

        @Override
        public @Nullable Object attachment() {
            return attachment;
        }

        @Override
        public void close() {
            isOpen = false;
        }
    }
}
