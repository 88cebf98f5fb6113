package io.fizeau.transports.nio;

import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The listeners and connections of a node, including the direct-read connections, which are read on every poll without
 * the selector. Thread-safe, because any thread may close a connection or listener.
 */
final class ConnectionRegistry {
    private static final NioConnection[] NO_CONNECTIONS = {};

    private final int maxDirectReadConnections;
    private final String nodeName;
    private final Object lock = new Object();
    private final Set<NioConnection> connections = new HashSet<>(); // guarded by lock
    private final Set<NioListener> listeners = new HashSet<>(); // guarded by lock
    private final Set<NioConnection> openConnections = new HashSet<>(); // guarded by lock

    private volatile NioConnection[] directReadConnections = NO_CONNECTIONS; // writes guarded by lock
    private volatile boolean isClosed; // writes guarded by lock

    /** An action that registers a socket with the selector. */
    interface SelectorRegistration {
        void register() throws IOException;
    }

    ConnectionRegistry(final int maxDirectReadConnections, final String nodeName) {
        this.maxDirectReadConnections = maxDirectReadConnections;
        this.nodeName = nodeName;
    }

    void add(final NioConnection connection, final SelectorRegistration registration) throws IOException {
        synchronized (lock) {
            requireOpen();
            registration.register();
            connections.add(connection);
        }
    }

    void add(final NioListener listener, final SelectorRegistration registration) throws IOException {
        synchronized (lock) {
            requireOpen();
            registration.register();
            listeners.add(listener);
        }
    }

    /**
     * Records an open connection. If that exceeds the limit for direct reads, returns the connections that now depend
     * on the selector.
     */
    List<NioConnection> onOpened(final NioConnection connection) {
        synchronized (lock) {
            if (!connections.contains(connection)) {
                return List.of(); // closed concurrently
            }
            openConnections.add(connection);
            final boolean hadDirectReads = directReadConnections.length > 0;
            updateDirectReads();
            return hadDirectReads && directReadConnections.length == 0 ? List.copyOf(openConnections) : List.of();
        }
    }

    void remove(final NioConnection connection) {
        synchronized (lock) {
            connections.remove(connection);
            if (openConnections.remove(connection)) {
                updateDirectReads();
            }
        }
    }

    void remove(final NioListener listener) {
        synchronized (lock) {
            listeners.remove(listener);
        }
    }

    private void updateDirectReads() {
        directReadConnections = openConnections.size() <= maxDirectReadConnections
                ? openConnections.toArray(NO_CONNECTIONS)
                : NO_CONNECTIONS;
    }

    /** Returns the connections that are read without the selector. The array must not be modified. */
    NioConnection[] directReadConnections() {
        return directReadConnections;
    }

    boolean isClosed() {
        return isClosed;
    }

    List<NioConnection> connections() {
        synchronized (lock) {
            return List.copyOf(connections);
        }
    }

    List<NioListener> listeners() {
        synchronized (lock) {
            return List.copyOf(listeners);
        }
    }

    /** Rejects further registrations. Returns false if already closed. */
    boolean close() {
        synchronized (lock) {
            final boolean wasClosed = isClosed;
            isClosed = true;
            return !wasClosed;
        }
    }

    void requireOpen() {
        if (isClosed) {
            throw SocketErrors.nodeClosed(nodeName);
        }
    }
}
