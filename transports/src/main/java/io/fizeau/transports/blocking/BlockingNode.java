package io.fizeau.transports.blocking;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.transports.framing.Framing;
import io.fizeau.transports.loop.NodeThreads;
import io.fizeau.transports.socket.PeerRejectedException;
import io.fizeau.transports.socket.SocketErrors;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/** A node that owns blocking sockets and their threads. Thread-safe. */
final class BlockingNode implements Node {
    /**
     * The shared timeout for closing all connections gracefully, before {@link #CLOSE_TIMEOUT_PER_CONNECTION_NS} is
     * added for each connection.
     */
    private static final long CLOSE_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final long CLOSE_TIMEOUT_PER_CONNECTION_NS = TimeUnit.MILLISECONDS.toNanos(1);

    final BlockingNodeConfig config;
    final NodeContext context;
    final byte[] preface;

    private final Object lock = new Object();
    private final Set<BlockingConnection> connections = new HashSet<>(); // guarded by lock
    private final Set<BlockingListener> listeners = new HashSet<>(); // guarded by lock
    private final Set<Thread> threads = new HashSet<>(); // guarded by lock
    private boolean isClosed; // guarded by lock

    BlockingNode(final BlockingNodeConfig config, final NodeContext context) {
        this.config = config;
        this.context = context;
        this.preface = Framing.preface(config.maxMessageBytes());
    }

    @Override
    public Listener listen(final Address address, final ConnectionHandler handler) {
        BlockingNodeConfig.THREADING_SUPPORT.serverMode(
                config.threadConfig().threadingChoice()); // throws unless INTERNAL is allowed
        final BlockingListener listener =
                new BlockingListener(this, config.sockets().listen(address), handler);
        try {
            synchronized (lock) {
                if (isClosed) {
                    throw SocketErrors.nodeClosed(context.name());
                }
                listener.thread = startThread(listener::run);
                listeners.add(listener);
                return listener;
            }
        } catch (final TransportException e) {
            listener.close();
            throw e;
        }
    }

    @Override
    public Connection connect(final Address address, final ConnectionHandler handler) {
        final ThreadingMode threadingMode = BlockingNodeConfig.THREADING_SUPPORT.clientMode(
                config.threadConfig().threadingChoice());
        final BlockingStream stream = config.sockets().open(address, threadingMode == ThreadingMode.CALLER);
        final BlockingConnection connection = new BlockingConnection(this, stream, handler, threadingMode, null);
        if (!register(connection, stream, threadingMode == ThreadingMode.INTERNAL ? connection::connectAndRun : null)) {
            throw SocketErrors.nodeClosed(context.name());
        }
        if (threadingMode == ThreadingMode.CALLER) {
            connection.connect();
        }
        return connection;
    }

    void onAccepted(
            final BlockingStream stream,
            final BlockingListener listener,
            final Set<BlockingConnection> listenerConnections) {
        final BlockingConnection connection;
        try {
            connection = new BlockingConnection(this, stream, listener.handler(), ThreadingMode.INTERNAL, listener);
        } catch (final OutOfMemoryError e) {
            stream.close();
            throw SocketErrors.outOfMemory(
                    config.transportName(), stream.remoteAddress().text(), e);
        }
        if (connection.admit() && register(connection, stream, connection)) {
            listenerConnections.add(connection);
        }
    }

    /** Registers a connection and starts its thread, if any. Closes the stream on failure. */
    private boolean register(
            final BlockingConnection connection, final BlockingStream stream, final @Nullable Runnable internalTask) {
        boolean isRegistered = false;
        try {
            synchronized (lock) {
                if (!isClosed) {
                    connections.add(connection);
                    if (internalTask != null) {
                        startThread(internalTask);
                    }
                    isRegistered = true;
                }
            }
        } finally {
            if (!isRegistered) {
                connection.memoryAccount.close();
                deregister(connection);
                stream.close();
            }
        }
        return isRegistered;
    }

    /** Starts a thread. The caller must hold the lock, so that the thread is registered before it can exit. */
    private Thread startThread(final Runnable task) {
        try {
            final Thread thread = config.threadConfig()
                    .kind()
                    .start(
                            new Runnable() {
                                @Override
                                public void run() {
                                    try {
                                        task.run();
                                    } finally {
                                        onThreadExit(Thread.currentThread());
                                    }
                                }
                            },
                            context);
            threads.add(thread);
            return thread;
        } catch (final OutOfMemoryError e) {
            // The JVM reports a failed thread creation as OutOfMemoryError.
            throw new TransportException(
                    RecoveryAction.FAIL_BENCHMARK,
                    "node " + context.name() + " cannot create a thread for a connection: " + e.getMessage()
                            + "; raise the limit on threads (ulimit -u, pids.max), or use fewer connections",
                    e);
        }
    }

    private void onThreadExit(final Thread thread) {
        synchronized (lock) {
            if (!isClosed) {
                threads.remove(thread);
            }
        }
    }

    void deregister(final BlockingConnection connection) {
        synchronized (lock) {
            connections.remove(connection);
        }
    }

    void deregister(final BlockingListener listener) {
        synchronized (lock) {
            listeners.remove(listener);
        }
    }

    /**
     * Reports a rejected peer to the error handler.
     *
     * @param listener the accepting listener, or null for an outbound connection.
     */
    void reportRejection(
            final Address peer, final @Nullable BlockingListener listener, final PeerRejectedException cause) {
        final String listenerSuffix =
                listener == null ? "" : " at " + listener.address().text();
        context.errors()
                .onError(new TransportException(
                        listener == null ? RecoveryAction.FAIL_BENCHMARK : RecoveryAction.CONTINUE,
                        config.transportName() + " refused " + peer.text() + listenerSuffix + ": " + cause.getMessage(),
                        cause));
    }

    /** Returns 0. Connections are polled individually or run on internal threads. */
    @Override
    public int poll(final int limit) {
        return 0;
    }

    @Override
    public void close() {
        final List<BlockingConnection> allConnections;
        final List<BlockingListener> allListeners;
        final List<Thread> allThreads;
        synchronized (lock) {
            isClosed = true;
            allConnections = List.copyOf(connections);
            allListeners = List.copyOf(listeners);
            allThreads = List.copyOf(threads);
        }
        allListeners.forEach(BlockingListener::close);
        close(allConnections);
        allThreads.forEach(thread -> NodeThreads.join(thread, context));
    }

    /** Closes the connections sequentially under one deadline, because each may block on an unresponsive peer. */
    private static void close(final List<BlockingConnection> connections) {
        if (connections.isEmpty()) {
            return;
        }
        final long timeoutNs = CLOSE_TIMEOUT_NS + connections.size() * CLOSE_TIMEOUT_PER_CONNECTION_NS;
        final CloseDeadline deadline =
                CloseDeadline.start(() -> connections.forEach(BlockingConnection::abort), timeoutNs);
        try {
            connections.forEach(BlockingConnection::close);
        } finally {
            deadline.close();
        }
    }

    IdleStrategy newIdleStrategy() {
        return config.threadConfig().idleMode().newStrategy();
    }
}
