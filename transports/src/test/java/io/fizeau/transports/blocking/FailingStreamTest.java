package io.fizeau.transports.blocking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.blocking.FailingStream.FailurePoint;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An error on one connection closes only that connection and its socket, and is reported. */
@Timeout(60)
class FailingStreamTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final ConnectionHandler HANDLER = (connection, buffer, offset, length) -> Delivery.CONSUMED;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
    private final NodeContext context = NodeContext.named("test", errors::add);

    @ParameterizedTest
    @EnumSource(
            value = FailurePoint.class,
            names = {"CONNECT", "READ"})
    void shouldCloseConnectionWhenItsThreadThrowsError(final FailurePoint failurePoint) {
        final Error error = new LinkageError("broken");
        final FailingStream stream = new FailingStream(failurePoint, error);
        try (Node node = open(ThreadingChoice.INTERNAL, stream)) {
            final Connection connection = node.connect(HostPort.loopback(), HANDLER);
            await().atMost(TIMEOUT).until(() -> connection.state() == ConnectionState.CLOSED && !errors.isEmpty());
            assertThat(connection.closeReason()).isEqualTo(CloseReason.FAILED);
            assertThat(stream.isClosed()).isTrue();
            assertThat(errors).containsExactly(error);
        }
    }

    @Test
    void shouldClosePolledConnectionOnOutOfMemory() {
        final FailingStream stream = new FailingStream(FailurePoint.READ, new OutOfMemoryError("Java heap space"));
        try (Node node = open(ThreadingChoice.CALLER, stream)) {
            final Connection connection = node.connect(HostPort.loopback(), HANDLER);
            assertThat(connection.state()).isEqualTo(ConnectionState.OPEN);
            assertThat(connection.poll(1)).isZero();
            assertThat(connection.closeReason()).isEqualTo(CloseReason.FAILED);
            assertThat(stream.isClosed()).isTrue();
            assertNoMemory();
        }
    }

    @ParameterizedTest
    @EnumSource(
            value = FailurePoint.class,
            names = {"BUFFER", "ACCEPT", "READ"})
    void shouldKeepListeningAfterOutOfMemoryForOnePeer(final FailurePoint failurePoint) {
        final OutOfMemoryError error = new OutOfMemoryError("Java heap space");
        final FailingStream failing = new FailingStream(failurePoint, error);
        final FailingStream next = new FailingStream(null, error);
        try (Node node = open(ThreadingChoice.AUTO, failing, next)) {
            node.listen(HostPort.loopback(), HANDLER);
            await().atMost(TIMEOUT).until(() -> failing.isClosed() && next.isClosed() && !errors.isEmpty());
            assertNoMemory();
        }
    }

    private void assertNoMemory() {
        assertThat(errors)
                .singleElement()
                .satisfies(error -> assertThat(error)
                        .hasMessageStartingWith("test ran out of memory for input from "
                                + HostPort.loopback().text())
                        .hasMessageContaining("Java heap space")
                        .hasMessageNotContaining("\n"));
    }

    private Node open(final ThreadingChoice threading, final FailingStream... streams) {
        final BlockingThreadConfig threads = new BlockingThreadConfig(ThreadKind.PLATFORM, threading, IdleMode.YIELD);
        return new BlockingNodeConfig(
                        "test",
                        new FakeSockets(List.of(streams)),
                        threads,
                        1_024,
                        0,
                        TimeUnit.HOURS.toNanos(1),
                        TimeUnit.HOURS.toNanos(1))
                .open(context);
    }

    /** Sockets that return the given streams in order. */
    private static final class FakeSockets implements BlockingSockets, BlockingAcceptor {
        private final Queue<FailingStream> streams;
        private final CountDownLatch closed = new CountDownLatch(1);

        FakeSockets(final List<FailingStream> streams) {
            this.streams = new ConcurrentLinkedQueue<>(streams);
        }

        @Override
        public BlockingAcceptor listen(final Address address) {
            return this;
        }

        @Override
        public BlockingStream open(final Address address, final boolean hasReadTimeout) {
            return streams.remove();
        }

        @Override
        public Address address() {
            return HostPort.loopback();
        }

        @Override
        public BlockingStream accept(final int timeoutMs) throws IOException {
            final BlockingStream stream = streams.poll();
            if (stream != null) {
                return stream;
            }
            try {
                closed.await();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw new SocketException("closed");
        }

        @Override
        public boolean isClosed() {
            return closed.getCount() == 0;
        }

        @Override
        public void close() {
            closed.countDown();
        }
    }
}
