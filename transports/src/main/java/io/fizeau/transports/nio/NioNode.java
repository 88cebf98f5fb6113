package io.fizeau.transports.nio;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.ReceiveBuffer;
import io.fizeau.transports.loop.EventLoopNode;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A node with one selector, one receive buffer and one polling thread for all connections. {@link #close()} and the
 * closing of connections and listeners are thread-safe; everything else is confined to the polling thread.
 *
 * <p>Transports create it through {@link NioStack#open}.
 */
final class NioNode implements Node {
    private static final int SHARED_BUFFER_BYTES = 256 << 10;
    private static final long SELECT_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(250);
    private static final long SELECT_TIMEOUT_MS = 100;
    private static final long CONNECTING_SELECT_TIMEOUT_MS = 10;
    private static final long RETRY_SELECT_TIMEOUT_MS = 1;
    private static final int BUSY_POLLS_MASK = 15;

    final NioStack stack;
    final NodeContext context;
    private final Selector selector;
    final ReceiveBuffer sharedBuffer = ReceiveBuffer.direct(SHARED_BUFFER_BYTES);
    private final Consumer<SelectionKey> onSelected = this::onSelected;
    final ReadyQueue readyQueue = new ReadyQueue();
    private final ConnectionRegistry registry;
    private final PendingConnections pendingConnections = new PendingConnections();
    final PartialMessageTracker partialMessages;
    final AcceptBackoff acceptBackoff = new AcceptBackoff();

    /**
     * The number of other threads waiting for the selector. Its lock is unfair, so without this count a polling thread
     * that selects in a loop can starve them for minutes.
     */
    private final AtomicInteger selectorWaiterCount = new AtomicInteger();

    private @Nullable Thread pollingThread; // only meaningful to the polling thread
    private boolean isPolling; // polling thread only
    private boolean hasCancelledKeys; // polling thread only
    private int lastWorkCount;
    private int pollCount;
    private long lastSelectNs;

    private NioNode(final NioStack stack, final NodeContext context, final Selector selector) {
        this.stack = stack;
        this.context = context;
        this.selector = selector;
        this.partialMessages = new PartialMessageTracker(stack.messageTimeoutNs());
        this.registry = new ConnectionRegistry(
                stack.waitStrategy() == NioWaitStrategy.READ ? NioWaitStrategy.MAX_DIRECT_READ_CONNECTIONS : 0,
                context.name());
        this.lastSelectNs = System.nanoTime() - SELECT_INTERVAL_NS;
    }

    /**
     * Opens a node, and starts its event loop if it uses an internal thread. The caller must close it.
     *
     * @param idleStrategy the event loop's idle strategy, unless it blocks in the selector.
     * @throws TransportException if no selector can be opened.
     */
    static Node open(final NioStack stack, final IdleStrategy idleStrategy, final NodeContext context) {
        final NioNode node;
        try {
            node = new NioNode(stack, context, Selector.open());
        } catch (final IOException e) {
            throw SocketErrors.operationFailed("open a selector", e);
        }
        if (stack.threadingMode() == ThreadingMode.CALLER) {
            return node;
        }
        // A node that blocks in select needs no idle strategy.
        return EventLoopNode.start(
                node,
                node::wakeUp,
                stack.waitStrategy() == NioWaitStrategy.SELECT ? NoOpIdleStrategy.INSTANCE : idleStrategy,
                context);
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        registry.requireOpen();
        final BoundSocket boundSocket = stack.family().bind(address);
        final NioListener listener = new NioListener(this, boundSocket, handler);
        try {
            boundSocket.channel().configureBlocking(false);
            registry.add(
                    listener,
                    () -> listener.setSelectionKey(
                            boundSocket.channel().register(selector, SelectionKey.OP_ACCEPT, listener)));
            return listener;
        } catch (final IOException e) {
            listener.closeChannel();
            throw SocketErrors.operationFailed(
                    "listen at " + boundSocket.address().text(), e);
        } catch (final TransportException e) {
            listener.closeChannel();
            throw e;
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final SocketAddress socketAddress = stack.family().resolve(address);
        SocketChannel socket = null;
        final NioConnection connection;
        try {
            socket = stack.family().open();
            connection = register(socket, SelectionKey.OP_CONNECT, address, handler, null);
        } catch (final IOException e) {
            closeQuietly(socket);
            throw SocketErrors.operationFailed("open a socket to " + address.text(), e);
        } catch (final TransportException e) {
            closeQuietly(socket);
            throw e;
        }
        pendingConnections.add(connection);
        try {
            if (socket.connect(socketAddress)) {
                readyQueue.add(connection, false);
            }
        } catch (final IOException e) {
            // The connect failed immediately and closed the channel. The next poll reports the failure; this call does
            // not throw.
            readyQueue.add(connection, false);
        }
        return connection;
    }

    @Override
    public int poll(final int limit) {
        if (registry.isClosed()) {
            return 0;
        }
        if (pollingThread == null) {
            pollingThread = Thread.currentThread();
        }
        isPolling = true;
        final int workCount = serve(limit);
        isPolling = false;
        if (hasCancelledKeys) {
            hasCancelledKeys = false;
            purgeCancelledKeys();
        }
        pollCount = (pollCount + 1) & Integer.MAX_VALUE;
        lastWorkCount = workCount;
        return workCount;
    }

    private int serve(final int limit) {
        final NioConnection[] directReadConnections = registry.directReadConnections();
        int workCount = 0;
        if (directReadConnections.length == 0 || isSelectDue()) {
            select();
            workCount = readyQueue.serve(limit);
        }
        for (int i = 0; i < directReadConnections.length && workCount < limit; i++) {
            // Rotate the starting point so that a small limit starves no connection.
            workCount +=
                    directReadConnections[
                            directReadConnections.length == 1 ? 0 : (pollCount + i) % directReadConnections.length]
                            .doWork(limit - workCount);
        }
        return workCount;
    }

    /** Returns whether this poll should select. Under load, the clock is read only every few polls. */
    private boolean isSelectDue() {
        if (pendingConnections.hasPendingConnects()) {
            return true;
        }
        if (lastWorkCount > 0 && (pollCount & BUSY_POLLS_MASK) != 0) {
            return false;
        }
        return System.nanoTime() - lastSelectNs >= SELECT_INTERVAL_NS;
    }

    /**
     * Selects and queues the ready channels, then runs the timers. Blocks if the wait strategy is {@code SELECT} and no
     * channel is ready.
     */
    void select() {
        while (selectorWaiterCount.get() > 0) {
            LockSupport.parkNanos(1_000);
        }
        try {
            if (stack.waitStrategy() == NioWaitStrategy.SELECT && !readyQueue.hasReady()) {
                final long timeoutMs = pendingConnections.isEmpty() ? SELECT_TIMEOUT_MS : CONNECTING_SELECT_TIMEOUT_MS;
                selector.select(onSelected, readyQueue.hasRetries() ? RETRY_SELECT_TIMEOUT_MS : timeoutMs);
            } else {
                selector.selectNow(onSelected);
            }
        } catch (final IOException e) {
            SocketErrors.report(context, "select", e);
        } catch (final ClosedSelectorException e) {
            return; // the node was closed by another thread
        }
        final long nowNs = System.nanoTime();
        lastSelectNs = nowNs;
        pendingConnections.expire(nowNs);
        partialMessages.expire(nowNs);
        acceptBackoff.resumeExpired(nowNs);
    }

    private void onSelected(final SelectionKey key) {
        final Selectable selectable = (Selectable) key.attachment();
        if (selectable instanceof NioConnection connection) {
            connection.markSelected();
        }
        readyQueue.add(selectable, false);
    }

    void onAccepted(final SocketChannel socket, final NioListener listener) {
        try {
            final Address remoteAddress = stack.family().remoteAddressOf(socket, listener.address());
            stack.family().configure(socket);
            final NioConnection connection =
                    register(socket, SelectionKey.OP_READ, remoteAddress, listener.handler(), listener);
            if (!connection.admit()) {
                return;
            }
            pendingConnections.add(connection);
            // The peer's first bytes may already have arrived.
            readyQueue.add(connection, false);
        } catch (final IOException e) {
            // Usually the peer has already disconnected.
            closeQuietly(socket);
            SocketErrors.report(
                    context, "accept a connection at " + listener.address().text(), e);
        } catch (final TransportException e) {
            closeQuietly(socket); // the node was closed by another thread
        } catch (final OutOfMemoryError e) {
            closeQuietly(socket);
            context.errors()
                    .onError(SocketErrors.outOfMemory(
                            stack.transportName(),
                            "a peer at " + listener.address().text(),
                            e));
        }
    }

    private NioConnection register(
            final SocketChannel socket,
            final int interestOp,
            final Address remoteAddress,
            final ConnectionHandler handler,
            final @Nullable NioListener listener)
            throws IOException {
        socket.configureBlocking(false);
        final ConnectionChannel channel = stack.channelFactory().newChannel(socket, remoteAddress, listener != null);
        final NioConnection connection = new NioConnection(this, socket, channel, remoteAddress, handler, listener);
        registry.add(connection, new ConnectionRegistry.SelectorRegistration() {
            @Override
            public void register() throws IOException {
                connection.setSelectionKey(socket.register(selector, interestOp, connection));
            }
        });
        return connection;
    }

    /** Records that a connection has opened. Called by the polling thread. */
    void onOpened(final NioConnection connection) {
        pendingConnections.onOpened(connection);
        // Connections that are no longer read directly may have buffered input, so queue them.
        for (final NioConnection openConnection : registry.onOpened(connection)) {
            readyQueue.add(openConnection, false);
        }
    }

    void remove(final NioConnection connection) {
        registry.remove(connection);
        scheduleKeyPurge();
    }

    void remove(final NioListener listener) {
        registry.remove(listener);
        scheduleKeyPurge();
    }

    /**
     * Purges cancelled keys, deferred to the end of the current poll: one select per close would take seconds with
     * thousands of connections.
     */
    private void scheduleKeyPurge() {
        if (Thread.currentThread() == pollingThread && isPolling) {
            hasCancelledKeys = true;
        } else {
            purgeCancelledKeys();
        }
    }

    /**
     * Runs a select to deregister cancelled keys. Until then, a closed socket keeps its file descriptor and a listener
     * its port.
     */
    private void purgeCancelledKeys() {
        if (registry.isClosed()) {
            return;
        }
        selectorWaiterCount.incrementAndGet();
        try {
            wakeUp();
            selector.selectNow(ignored -> {});
        } catch (final IOException e) {
            SocketErrors.report(context, "select", e);
        } catch (final ClosedSelectorException e) {
            return; // closed by another thread, which frees everything
        } finally {
            selectorWaiterCount.decrementAndGet();
        }
    }

    @Override
    public void wakeUp() {
        if (stack.waitStrategy() == NioWaitStrategy.SELECT) {
            selector.wakeup();
        }
    }

    @Override
    public void close() {
        if (!registry.close()) {
            return;
        }
        registry.listeners().forEach(NioListener::closeChannel);
        registry.connections().forEach(NioConnection::close);
        try {
            selector.close();
        } catch (final IOException e) {
            SocketErrors.report(context, "close the selector", e);
        }
    }

    /** Returns whether the current thread is the polling thread, as it is in a callback. */
    boolean isPollingThread() {
        return Thread.currentThread() == pollingThread;
    }

    private void closeQuietly(final @Nullable SocketChannel socket) {
        if (socket == null) {
            return;
        }
        try {
            socket.close();
        } catch (final IOException e) {
            SocketErrors.report(context, "close a socket", e);
        }
    }
}
