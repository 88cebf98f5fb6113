package io.fizeau.core.callback;

import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Node;
import org.agrona.collections.ArrayUtil;

/** A base class for nodes that poll {@link CallbackConnection}s round-robin. Thread safety is as for {@link Node}. */
public abstract class CallbackNode implements Node {
    private volatile CallbackConnection[] connections = {}; // copy-on-write, under this monitor
    private volatile boolean isClosed; // written under this monitor
    private int roundRobinIndex; // polling thread only

    /** Creates a node without connections. */
    protected CallbackNode() {}

    /**
     * Registers a client or server connection, so that it is polled and closed with this node. Thread-safe.
     *
     * @param <C> the connection type.
     * @return the given connection, which is closed if this node is closed.
     */
    protected final <C extends CallbackConnection> C add(final C connection) {
        synchronized (this) {
            connections = ArrayUtil.add(connections, connection);
            if (!isClosed) {
                return connection;
            }
        }
        connection.close();
        return connection;
    }

    private synchronized void remove(final CallbackConnection connection) {
        connections = ArrayUtil.remove(connections, connection);
    }

    @Override
    public final int poll(final int limit) {
        onPoll();
        final CallbackConnection[] snapshot = connections;
        int workCount = 0;
        for (int i = 0; i < snapshot.length && workCount < limit && !isClosed; i++) {
            roundRobinIndex = roundRobinIndex + 1 < snapshot.length ? roundRobinIndex + 1 : 0;
            final CallbackConnection connection = snapshot[roundRobinIndex];
            workCount += connection.poll(limit - workCount);
            if (connection.state() == ConnectionState.CLOSED) {
                remove(connection);
            }
        }
        return workCount;
    }

    @Override
    public final void close() {
        final CallbackConnection[] snapshot;
        synchronized (this) {
            isClosed = true;
            snapshot = connections;
        }
        for (final CallbackConnection connection : snapshot) {
            connection.closeAfterCallback();
        }
        closeLibrary();
    }

    /**
     * Runs before the connections are polled. Override it if the library must be polled to accept connections. Must not
     * block.
     */
    protected void onPoll() {}

    /** Closes the listeners and stops the library's threads. Blocks until they have terminated. Must be idempotent. */
    protected abstract void closeLibrary();
}
