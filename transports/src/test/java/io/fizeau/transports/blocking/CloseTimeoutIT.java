package io.fizeau.transports.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.settings.IdleMode;
import io.fizeau.core.settings.ThreadingChoice;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.FrameWriter;
import io.fizeau.transports.framing.ReceiveBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests closing a node whose peers never complete a graceful close. */
@Timeout(60)
class CloseTimeoutIT {
    private static final ConnectionHandler NO_OP_HANDLER = new ConnectionHandler() {
        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return Delivery.CONSUMED;
        }
    };

    @Test
    void shouldCloseAllConnectionsUnderOneDeadline() {
        final StuckSockets sockets = new StuckSockets();
        final BlockingNodeConfig stack = new BlockingNodeConfig(
                "stuck",
                sockets,
                new BlockingThreadConfig(ThreadKind.PLATFORM, ThreadingChoice.CALLER, IdleMode.YIELD),
                64,
                0,
                TimeUnit.SECONDS.toNanos(1),
                TimeUnit.HOURS.toNanos(1));
        final List<Connection> connections = new ArrayList<>();
        try (Node node = stack.open(NodeContext.named("closing", error -> {}))) {
            for (int i = 0; i < 10; i++) {
                connections.add(node.connect(HostPort.loopback(), NO_OP_HANDLER));
            }
            assertThat(connections).allMatch(connection -> connection.state() == ConnectionState.OPEN);
        }
        // Without the deadline, each close would block forever.
        assertThat(connections).allMatch(connection -> connection.state() == ConnectionState.CLOSED);
        assertThat(sockets.streams).hasSize(10).allMatch(stream -> stream.isClosed.getCount() == 0);
    }

    private static final class StuckSockets implements BlockingSockets {
        private final List<StuckStream> streams = new ArrayList<>();

        @Override
        public BlockingAcceptor listen(final Address address) {
            throw new UnsupportedOperationException("listen is not used");
        }

        @Override
        public BlockingStream open(final Address address, final boolean hasReadTimeout) {
            final StuckStream stream = new StuckStream();
            streams.add(stream);
            return stream;
        }
    }

    private static final class StuckStream implements BlockingStream {
        private final CountDownLatch isClosed = new CountDownLatch(1);

        @Override
        public void connect() {
            // Succeeds immediately.
        }

        @Override
        public void accept() {
            throw new UnsupportedOperationException("accept is not used");
        }

        @Override
        public int read(final ReceiveBuffer in) {
            return 0;
        }

        @Override
        public void write(final FrameWriter out) {
            // Succeeds immediately.
        }

        @Override
        public void shutdownOutput() {
            throw new UnsupportedOperationException("shutdownOutput is not used");
        }

        @Override
        public void close() {
            try {
                isClosed.await();
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void abort() {
            isClosed.countDown();
        }

        @Override
        public Address remoteAddress() {
            return HostPort.loopback();
        }
    }
}
