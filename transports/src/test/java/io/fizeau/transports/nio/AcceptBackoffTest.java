package io.fizeau.transports.nio;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fizeau.core.address.HostPort;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.NodeContext;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.SocketOption;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.AbstractSelectionKey;
import java.nio.channels.spi.SelectorProvider;
import java.time.Duration;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AcceptBackoffTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final ConnectionHandler HANDLER = (connection, buffer, offset, length) -> Delivery.CONSUMED;

    private final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();

    @Test
    void shouldResumeEachListenerAfterAcceptFailure() {
        try (NioNode node =
                (NioNode) Transports.installed().resolve("tcp-nio").open(NodeContext.named("test", errors::add))) {
            final FakeSelectionKey first = new FakeSelectionKey();
            final FakeSelectionKey second = new FakeSelectionKey();
            // Both fail in one poll, as when file descriptors are exhausted.
            failAccept(node, first);
            failAccept(node, second);
            assertThat(first.interestOps()).isZero();
            assertThat(second.interestOps()).isZero();
            await().pollInSameThread().atMost(TIMEOUT).untilAsserted(() -> {
                node.poll(1);
                assertThat(first.interestOps()).isEqualTo(SelectionKey.OP_ACCEPT);
                assertThat(second.interestOps()).isEqualTo(SelectionKey.OP_ACCEPT);
            });
        }
        assertThat(errors).hasSize(2).allSatisfy(error -> assertThat(error).hasMessageContaining("ulimit -n"));
    }

    private static void failAccept(final NioNode node, final FakeSelectionKey key) {
        final BoundSocket bound = new BoundSocket(new ExhaustedServerSocket(), HostPort.loopback());
        final NioListener listener = new NioListener(node, bound, HANDLER);
        listener.setSelectionKey(key);
        assertThat(listener.serve(1)).isZero();
    }

    private static final class FakeSelectionKey extends AbstractSelectionKey {
        private int operations = SelectionKey.OP_ACCEPT;

        @Override
        public ServerSocketChannel channel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Selector selector() {
            throw new UnsupportedOperationException();
        }

        @Override
        public int interestOps() {
            return operations;
        }

        @Override
        public SelectionKey interestOps(final int newOperations) {
            operations = newOperations;
            return this;
        }

        @Override
        public int readyOps() {
            return 0;
        }
    }

    /** A server socket whose accept fails for lack of file descriptors. */
    private static final class ExhaustedServerSocket extends ServerSocketChannel {
        ExhaustedServerSocket() {
            super(SelectorProvider.provider());
        }

        @Override
        public SocketChannel accept() throws IOException {
            throw new IOException("Too many open files");
        }

        @Override
        public ServerSocketChannel bind(final SocketAddress local, final int backlog) {
            return this;
        }

        @Override
        public <T> ServerSocketChannel setOption(final SocketOption<T> name, final T value) {
            return this;
        }

        @Override
        public <T> T getOption(final SocketOption<T> name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Set<SocketOption<?>> supportedOptions() {
            return Set.of();
        }

        @Override
        public ServerSocket socket() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SocketAddress getLocalAddress() {
            throw new UnsupportedOperationException();
        }

        @Override
        protected void implCloseSelectableChannel() {}

        @Override
        protected void implConfigureBlocking(final boolean isBlocking) {}
    }
}
