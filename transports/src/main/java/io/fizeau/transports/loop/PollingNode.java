package io.fizeau.transports.loop;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import org.agrona.collections.ArrayUtil;

/**
 * Base class for the nodes of memory-based transports, which poll their listeners and connections round-robin. The
 * close methods are thread-safe; all other methods must be called by the polling thread.
 */
public abstract class PollingNode implements Node {
    private final int maxMessageBytes;
    final ThreadingMode threadingMode;
    private final NodeContext context;

    private final Object lock = new Object();
    private volatile PolledConnection[] connections = {}; // writes guarded by lock
    private volatile PolledListener[] listeners = {}; // writes guarded by lock
    private volatile boolean isClosed; // writes guarded by lock
    private int roundRobinIndex; // polling thread only

    /** Creates a node. */
    protected PollingNode(final int maxMessageBytes, final ThreadingMode threadingMode, final NodeContext context) {
        this.maxMessageBytes = maxMessageBytes;
        this.threadingMode = threadingMode;
        this.context = context;
    }

    @Override
    public final int poll(final int limit) {
        if (isClosed) {
            return 0;
        }
        int workCount = pollPendingConnects();
        for (final PolledListener listener : listeners) {
            workCount += listener.accept();
        }
        final PolledConnection[] snapshot = connections;
        final int startIndex = snapshot.length > 1 ? roundRobinIndex++ & Integer.MAX_VALUE : 0;
        for (int i = 0; i < snapshot.length && workCount < limit; i++) {
            // Rotate the starting point so that a small limit starves no connection.
            workCount +=
                    snapshot[snapshot.length == 1 ? 0 : (startIndex + i) % snapshot.length].receive(limit - workCount);
        }
        return workCount;
    }

    /** Advances pending connects and returns the work count. Called at the start of each poll. */
    protected abstract int pollPendingConnects();

    /** Registers a connection for polling. If the node is closed, closes the connection and returns false. */
    protected final boolean add(final PolledConnection connection) {
        synchronized (lock) {
            if (!isClosed) {
                connections = ArrayUtil.add(connections, connection);
                return true;
            }
        }
        connection.close();
        return false;
    }

    /**
     * Registers a listener for polling and returns it.
     *
     * @throws TransportException if the node is closed, after closing the listener.
     */
    protected final Listener add(final PolledListener listener) {
        synchronized (lock) {
            if (!isClosed) {
                listeners = ArrayUtil.add(listeners, listener);
                return listener;
            }
        }
        listener.close();
        throw closedException();
    }

    /** Deregisters a connection. Thread-safe. */
    public final void remove(final PolledConnection connection) {
        synchronized (lock) {
            connections = ArrayUtil.remove(connections, connection);
        }
    }

    /** Deregisters a listener. Thread-safe. */
    public final void remove(final PolledListener listener) {
        synchronized (lock) {
            listeners = ArrayUtil.remove(listeners, listener);
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            isClosed = true;
        }
        for (final PolledListener listener : listeners) {
            listener.close();
        }
        for (final PolledConnection connection : connections) {
            connection.close();
        }
    }

    /** Returns the registered connections. The array must not be modified. */
    protected final PolledConnection[] connections() {
        return connections;
    }

    /** Throws if the node is closed. */
    protected final void requireOpen() {
        if (isClosed) {
            throw closedException();
        }
    }

    /** Returns the exception for use after close. */
    protected final TransportException closedException() {
        return TransportException.badRequest("node " + context.name() + " is closed: open a new one");
    }

    /** Returns the maximum message length. */
    public final int maxMessageBytes() {
        return maxMessageBytes;
    }

    /** Returns the node's context. */
    protected final NodeContext context() {
        return context;
    }
}
