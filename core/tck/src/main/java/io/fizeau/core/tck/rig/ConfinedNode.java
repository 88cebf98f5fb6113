package io.fizeau.core.tck.rig;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.OwnerThread;
import io.fizeau.core.transport.SendStatus;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs every call of a thread-confined node on its owner thread, so that the same tests can verify its other
 * guarantees. Thread-safe.
 */
final class ConfinedNode implements Node {
    private final OwnerThread owner;
    private final Node node;
    private final Map<Connection, Connection> proxies = new ConcurrentHashMap<>();

    ConfinedNode(final ThreadFactory threadFactory, final Supplier<Node> opener) {
        this.owner = new OwnerThread(threadFactory);
        try {
            this.node = owner.call(opener);
        } catch (final RuntimeException | Error e) {
            owner.close();
            throw e;
        }
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        return new ListenerProxy(owner, owner.call(() -> node.listen(address, new HandlerProxy(handler))));
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        return proxy(owner.call(() -> node.connect(address, new HandlerProxy(handler))));
    }

    @Override
    public int poll(final int limit) {
        return owner.call(() -> node.poll(limit));
    }

    @Override
    public void close() {
        owner.run(node::close);
        owner.close();
    }

    private Connection proxy(final Connection connection) {
        return proxies.computeIfAbsent(connection, target -> new ConnectionProxy(owner, target));
    }

    private final class HandlerProxy implements ConnectionHandler {
        private final ConnectionHandler handler;

        HandlerProxy(final ConnectionHandler handler) {
            this.handler = handler;
        }

        @Override
        public void onOpen(final Connection connection) {
            handler.onOpen(proxy(connection));
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            return handler.onMessage(proxy(connection), buffer, offset, length);
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            handler.onClosed(proxy(connection), reason);
        }
    }

    private record ListenerProxy(OwnerThread owner, Listener target) implements Listener {
        @Override
        public Address address() {
            return target.address();
        }

        @Override
        public ThreadingMode threadingMode() {
            return target.threadingMode();
        }

        @Override
        public long acceptedCount() {
            return target.acceptedCount();
        }

        @Override
        public long rejectedCount() {
            return target.rejectedCount();
        }

        @Override
        public long droppedCount() {
            return target.droppedCount();
        }

        @Override
        public void close() {
            owner.run(target::close);
        }
    }

    private record ConnectionProxy(OwnerThread owner, Connection target) implements Connection {
        @Override
        public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
            return owner.call(() -> target.send(buffer, offset, length));
        }

        @Override
        public int fillBatch(final DirectBuffer buffer, final int offset, final int length, final int count) {
            return owner.call(() -> target.fillBatch(buffer, offset, length, count));
        }

        @Override
        public SendStatus flush() {
            return owner.call(target::flush);
        }

        @Override
        public SendStatus shutdownOutput() {
            return owner.call(target::shutdownOutput);
        }

        @Override
        public int poll(final int limit) {
            return owner.call(() -> target.poll(limit));
        }

        @Override
        public void close() {
            owner.run(target::close);
        }

        @Override
        public ConnectionState state() {
            return target.state();
        }

        @Override
        public @Nullable CloseReason closeReason() {
            return target.closeReason();
        }

        @Override
        public ThreadingMode threadingMode() {
            return target.threadingMode();
        }

        @Override
        public int maxMessageBytes() {
            return target.maxMessageBytes();
        }

        @Override
        public Address remoteAddress() {
            return target.remoteAddress();
        }

        @Override
        public void attach(final @Nullable Object attachment) {
            target.attach(attachment);
        }

        @Override
        public @Nullable Object attachment() {
            return target.attachment();
        }
    }
}
