package io.fizeau.core.simple;

import io.fizeau.core.address.Address;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The node of a {@link SimpleTransport} whose channels are polled. One lock guards all calls to the plug-in and all fields
 * of the node and its connections, because any thread may close.
 */
final class PolledChannelNode implements Node {
    final PluginCalls plugin;

    private final OwnerLock lock = new OwnerLock();
    private final List<AcceptorListener> listeners = new ArrayList<>();
    private final List<PolledChannelConnection> connections = new ArrayList<>();

    /** The closes that wait until no method of the plug-in is running. */
    private final Queue<Runnable> pendingCloses = new ArrayDeque<>();

    private boolean isClosed;
    private int nextIndex;

    // The state of the current poll.
    private int remainingDeliveries;
    private @Nullable PolledChannelConnection polledConnection;
    private @Nullable PolledChannelConnection deliveringConnection;
    private int lifecycleEventCount;

    PolledChannelNode(final PluginCalls plugin) {
        this.plugin = plugin;
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        final boolean isOutermost = enter();
        try {
            final AcceptorListener listener = new AcceptorListener(
                    plugin,
                    address,
                    plugin.isClientOnly() ? ThreadingMode.INTERNAL : ThreadingMode.CALLER,
                    this::closeExclusively);
            listeners.add(listener);
            listener.acceptor.bind(channel -> onAccepted(listener, channel, handler));
            return listener;
        } finally {
            leave(isOutermost);
        }
    }

    private void onAccepted(
            final AcceptorListener listener, final MessageChannel channel, final ConnectionHandler handler) {
        requireOwnThread();
        if (listener.tryAccept()) {
            final PolledChannelConnection connection =
                    new PolledChannelConnection(this, channel, listener.address(), handler, listener);
            connections.add(connection);
            connection.open();
        } else {
            pendingCloses.add(() -> plugin.close(channel::close));
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final boolean isOutermost = enter();
        try {
            final PolledChannelConnection connection =
                    new PolledChannelConnection(this, plugin.connect(address), address, handler, null);
            connections.add(connection);
            if (isClosed) {
                connection.close();
            }
            return connection;
        } finally {
            leave(isOutermost);
        }
    }

    @Override
    public int poll(final int limit) {
        final boolean isOutermost = enter();
        try {
            beginPoll(null, limit);
            for (int i = 0; i < listeners.size(); i++) {
                pollAcceptor(listeners.get(i));
            }
            // Each poll starts where the last one ended, so that a busy connection starves no other.
            for (int count = connections.size(); count > 0 && remainingDeliveries > 0; count--) {
                nextIndex = nextIndex + 1 < connections.size() ? nextIndex + 1 : 0;
                connections.get(nextIndex).doWork();
            }
            return Math.min(limit, limit - remainingDeliveries + lifecycleEventCount);
        } finally {
            endPoll();
            leave(isOutermost);
        }
    }

    /** Polls one connection, and returns the number of its messages that were consumed. */
    int poll(final PolledChannelConnection connection, final int limit) {
        final boolean isOutermost = enter();
        try {
            beginPoll(connection, limit);
            connection.doWork();
            return limit - remainingDeliveries;
        } finally {
            endPoll();
            leave(isOutermost);
        }
    }

    private void pollAcceptor(final AcceptorListener listener) {
        try {
            if (listener.isAcceptorOpen() && listener.longBacklogCount == 0) {
                listener.acceptor.poll();
            }
        } catch (final Exception e) {
            plugin.context.errors().onError(e);
            listener.close();
        }
    }

    private void beginPoll(final @Nullable PolledChannelConnection connection, final int limit) {
        polledConnection = connection;
        remainingDeliveries = limit;
        lifecycleEventCount = 0;
    }

    private void endPoll() {
        remainingDeliveries = 0;
        endBatch();
    }

    /**
     * Returns whether the current poll may pass a message to a connection's handler. If so, that connection's batch of
     * deliveries has begun.
     */
    boolean mayDeliverTo(final PolledChannelConnection connection) {
        if (remainingDeliveries == 0) {
            return false;
        }
        if (deliveringConnection == connection) {
            return true;
        }
        if (polledConnection != null && polledConnection != connection) {
            return false;
        }
        endBatch();
        deliveringConnection = connection.beginBatch() ? connection : null;
        return deliveringConnection != null;
    }

    /** Ends the current batch of deliveries, after which its connection may invoke {@code onClosed}. */
    void endBatch() {
        final PolledChannelConnection connection = deliveringConnection;
        if (connection != null) {
            deliveringConnection = null;
            connection.endBatch();
        }
    }

    /** Suspends delivery while a handler runs, because a send may deliver. Returns the argument for {@link #afterHandler}. */
    int beforeHandler() {
        final int remaining = remainingDeliveries;
        remainingDeliveries = 0;
        return remaining;
    }

    void afterHandler(final int remaining, final boolean isConsumed) {
        remainingDeliveries = isConsumed ? remaining - 1 : remaining;
    }

    void onLifecycleEvent() {
        lifecycleEventCount++;
    }

    void remove(final PolledChannelConnection connection, final Runnable closeChannel) {
        closeExclusively(() -> {
            connections.remove(connection);
            closeChannel.run();
        });
    }

    private void closeExclusively(final Runnable task) {
        final boolean isOutermost = enter();
        pendingCloses.add(task);
        leave(isOutermost);
    }

    void requireOwnThread() {
        if (!lock.isHeldByCurrentThread()) {
            final IllegalStateException error = new IllegalStateException(
                    "a library's thread called deliver or accept: declare IoModel.LIBRARY_CALLBACKS");
            plugin.context.errors().onError(error);
            throw error;
        }
    }

    /** Blocks until no other thread calls the plug-in. Returns the argument for {@link #leave}. */
    boolean enter() {
        return lock.acquire();
    }

    void leave(final boolean isOutermost) {
        try {
            while (isOutermost && !pendingCloses.isEmpty()) {
                pendingCloses.remove().run();
            }
        } finally {
            lock.release(isOutermost);
        }
    }

    @Override
    public void close() {
        final boolean isOutermost = enter();
        try {
            isClosed = true;
            List.copyOf(connections).forEach(Connection::close);
            listeners.forEach(Listener::close);
        } finally {
            leave(isOutermost);
        }
        plugin.joinThreads();
    }
}
