package io.fizeau.core.connection;

import static org.assertj.core.api.Assertions.assertThat;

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

class ConnectionLifecycleTest {
    private final List<String> events = new ArrayList<>();
    private final List<Throwable> errors = new ArrayList<>();
    private final Recorder handler = new Recorder();
    private final ConnectionLifecycle lifecycle =
            new ConnectionLifecycle(null, handler, errors::add, () -> events.add("release"), true);

    @Test
    void shouldOpenThenCloseOnce() {
        assertThat(lifecycle.state()).isEqualTo(ConnectionState.CONNECTING);
        assertThat(lifecycle.closeReason()).isNull();
        assertThat(lifecycle.open()).isTrue();
        assertThat(lifecycle.isOpen()).isTrue();
        assertThat(lifecycle.close(CloseReason.PEER_CLOSED)).isTrue();
        assertThat(lifecycle.close(CloseReason.LOCAL)).isFalse();
        assertThat(lifecycle.closeReason()).isEqualTo(CloseReason.PEER_CLOSED);
        assertThat(events).containsExactly("open", "release", "closed PEER_CLOSED");
    }

    @Test
    void shouldNotifyCloseBeforeOpen() {
        lifecycle.close(CloseReason.UNREACHABLE);
        assertThat(lifecycle.open()).isFalse();
        assertThat(events).containsExactly("release", "closed UNREACHABLE");
    }

    @Test
    void shouldNotNotifyCloseOfUnopenedInboundConnection() {
        final ConnectionLifecycle accepted =
                new ConnectionLifecycle(null, handler, errors::add, () -> events.add("release"), false);
        accepted.close(CloseReason.PROTOCOL_ERROR);
        assertThat(events).containsExactly("release");
    }

    @Test
    void shouldReportACloseInsideABatchWhenTheBatchEnds() {
        lifecycle.open();
        assertThat(lifecycle.beginDelivery()).isTrue();
        lifecycle.close(CloseReason.LOCAL);
        assertThat(events).containsExactly("open", "release");
        assertThat(lifecycle.isOpen()).isFalse();
        lifecycle.endDelivery();
        assertThat(events).containsExactly("open", "release", "closed LOCAL");
        assertThat(lifecycle.beginDelivery()).isFalse();
    }

    @Test
    void shouldReportACloseInsideOnOpenAfterIt() {
        handler.duringOpen = () -> lifecycle.close(CloseReason.LOCAL);
        assertThat(lifecycle.open()).isFalse();
        assertThat(events).containsExactly("open", "release", "closed LOCAL");
    }

    @Test
    void shouldCloseAndReportErrorWhenCallbackThrows() {
        final RuntimeException failure = new RuntimeException("on purpose");
        handler.duringOpen = () -> {
            throw failure;
        };
        assertThat(lifecycle.open()).isFalse();
        assertThat(lifecycle.closeReason()).isEqualTo(CloseReason.FAILED);
        assertThat(errors).containsExactly(failure);
        assertThat(events).containsExactly("open", "release", "closed FAILED");
    }

    @Test
    void shouldNotReportClosedToASendThatRacedWithOpen() {
        lifecycle.open();

        assertThat(lifecycle.notOpenStatus()).isEqualTo(SendStatus.NOT_CONNECTED);
    }

    @Test
    void shouldNotifyCloseWhenReleaseThrows() {
        final RuntimeException failure = new RuntimeException("on purpose");
        final Runnable release = () -> {
            throw failure;
        };

        new ConnectionLifecycle(null, handler, errors::add, release, true).close(CloseReason.LOCAL);

        assertThat(errors).containsExactly(failure);
        assertThat(events).containsExactly("closed LOCAL");
    }

    @Test
    void shouldFailAndDiscardLaterMessagesWhenOnMessageThrows() {
        final Error failure = new AssertionError("on purpose");
        final ConnectionHandler throwing = (connection, buffer, offset, length) -> {
            throw failure;
        };
        final ConnectionLifecycle failing = new ConnectionLifecycle(null, throwing, errors::add, () -> {}, true);
        failing.open();

        assertThat(failing.deliver(null, 0, 0)).isTrue();
        assertThat(failing.deliver(null, 0, 0)).isTrue();

        assertThat(failing.closeReason()).isEqualTo(CloseReason.FAILED);
        assertThat(errors).containsExactly(failure);
    }

    private final class Recorder implements ConnectionHandler {
        private Runnable duringOpen = () -> {};

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return Delivery.CONSUMED;
        }

        @Override
        public void onOpen(final Connection connection) {
            events.add("open");
            duringOpen.run();
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            events.add("closed " + reason);
        }
    }
}
