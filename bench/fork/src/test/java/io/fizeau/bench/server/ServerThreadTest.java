package io.fizeau.bench.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.protocol.ControlFrame;
import io.fizeau.core.address.Address;
import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.ThreadingSupport;
import io.fizeau.core.transport.Transport;
import io.fizeau.core.transport.WireProtocol;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ServerThreadTest {
    private static final int POLLS_BEFORE_CLOSE = 5;
    private static final int POLLS_BEFORE_BEGIN = 3;

    @Test
    void shouldReturnToTheNodeAsSoonAsTheOnlyConnectionCloses() throws InterruptedException {
        final ClosingTransport stub = new ClosingTransport();
        try (ServerThread server = ServerThread.start(
                Transports.of(List.of(stub), List.of()).resolve("closing"),
                HostPort.loopback(),
                ServerSettings.unpinned())) {
            assertThat(stub.polledAfterClose.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(stub.connectionPolls).isEqualTo(POLLS_BEFORE_CLOSE);
            assertThat(stub.connectionPollsBeforeBegin)
                    .as("polls that would delay the next accept")
                    .isZero();
            assertThat(server.isAlive()).isTrue();
        }
    }

    /** A transport whose node accepts a connection on its first poll. The connection closes on its fifth poll. */
    private static final class ClosingTransport implements Transport {
        private final CountDownLatch polledAfterClose = new CountDownLatch(1);
        private volatile int connectionPolls;
        private volatile int connectionPollsBeforeBegin = -1;

        @Override
        public String name() {
            return "closing";
        }

        @Override
        public String description() {
            return "made up";
        }

        @Override
        public WireProtocol wireProtocol() {
            return WireProtocol.OTHER;
        }

        @Override
        public Guarantees guarantees(final Settings settings) {
            return Guarantees.of(1024, Guarantee.KEEPS_BOUNDARIES);
        }

        @Override
        public ThreadingSupport threadingSupport(final Settings settings) {
            return ThreadingSupport.BOTH;
        }

        @Override
        public Address loopbackAddress(final Settings settings) {
            return HostPort.loopback();
        }

        @Override
        public Node open(final Settings settings, final NodeContext context) {
            return new ClosingNode(this);
        }
    }

    private static final class ClosingNode implements Node {
        private final ClosingTransport stub;
        private @Nullable ConnectionHandler handler;
        private @Nullable ClosingConnection connection;
        private int pollCount;

        ClosingNode(final ClosingTransport stub) {
            this.stub = stub;
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler connectionHandler) {
            handler = connectionHandler;
            return new NoOpListener(address);
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler connectionHandler) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int poll(final int limit) {
            final ConnectionHandler connectionHandler = Objects.requireNonNull(handler);
            if (connection == null) {
                connection = new ClosingConnection(stub, connectionHandler);
                connectionHandler.onOpen(connection);
                return 1;
            }
            if (++pollCount == POLLS_BEFORE_BEGIN) {
                stub.connectionPollsBeforeBegin = stub.connectionPolls;
                final UnsafeBuffer begin = new UnsafeBuffer(new byte[ControlFrame.FRAME_BYTES]);
                ControlFrame.writeBegin(begin, 1, 1, 1, 0, 64, 0);
                connectionHandler.onMessage(connection, begin, 0, begin.capacity());
            }
            if (connection.state() == ConnectionState.CLOSED) {
                stub.polledAfterClose.countDown();
            }
            return 0;
        }

        @Override
        public void close() {
            // Holds nothing.
        }
    }

    private record NoOpListener(Address address) implements Listener {
        @Override
        public ThreadingMode threadingMode() {
            return ThreadingMode.CALLER;
        }

        @Override
        public long acceptedCount() {
            return 1;
        }

        @Override
        public long rejectedCount() {
            return 0;
        }

        @Override
        public void close() {
            // Holds nothing.
        }
    }

    private static final class ClosingConnection implements Connection {
        private final ClosingTransport stub;
        private final ConnectionHandler handler;
        private @Nullable Object attachment;

        ClosingConnection(final ClosingTransport stub, final ConnectionHandler handler) {
            this.stub = stub;
            this.handler = handler;
        }

        @Override
        @SuppressWarnings("NonAtomicVolatileUpdate") // by the polling thread alone
        public int poll(final int limit) {
            if (++stub.connectionPolls == POLLS_BEFORE_CLOSE) {
                handler.onClosed(this, CloseReason.PEER_CLOSED);
            }
            return 0;
        }

        @Override
        public ConnectionState state() {
            return stub.connectionPolls < POLLS_BEFORE_CLOSE ? ConnectionState.OPEN : ConnectionState.CLOSED;
        }

        @Override
        public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
            return SendStatus.ACCEPTED;
        }

        @Override
        public SendStatus flush() {
            return SendStatus.ACCEPTED;
        }

        @Override
        public @Nullable CloseReason closeReason() {
            return null;
        }

        @Override
        public ThreadingMode threadingMode() {
            return ThreadingMode.CALLER;
        }

        @Override
        public int maxMessageBytes() {
            return 1024;
        }

        @Override
        public Address remoteAddress() {
            return HostPort.loopback();
        }

        @Override
        public void attach(final @Nullable Object user) {
            attachment = user;
        }

        @Override
        public @Nullable Object attachment() {
            return attachment;
        }

        @Override
        public void close() {
            // Is closed already.
        }
    }
}
