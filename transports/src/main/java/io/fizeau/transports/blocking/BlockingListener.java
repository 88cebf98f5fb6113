package io.fizeau.transports.blocking;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.transports.loop.BaseListener;
import io.fizeau.transports.loop.NodeThreads;
import io.fizeau.transports.socket.MessageProgress;
import io.fizeau.transports.socket.SocketErrors;
import java.io.IOException;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Accepts connections on an acceptor thread and starts one thread per connection. */
final class BlockingListener extends BaseListener {
    private static final int SWEEP_INTERVAL_MS = 100;
    private static final long SWEEP_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(SWEEP_INTERVAL_MS);
    private static final long ACCEPT_BACKOFF_NS = 100_000_000;

    private final BlockingNode node;
    private final BlockingAcceptor acceptor;
    private final Set<BlockingConnection> connections = ConcurrentHashMap.newKeySet();
    private boolean hasPendingHandshake; // this and the next field: acceptor thread only
    private long lastSweepNs = System.nanoTime();

    @Nullable
    Thread thread; // written once, before the listener is published

    BlockingListener(final BlockingNode node, final BlockingAcceptor acceptor, final ConnectionHandler handler) {
        super(acceptor.address(), ThreadingMode.INTERNAL, handler);
        this.node = node;
        this.acceptor = acceptor;
    }

    /** Accepts connections until the listener is closed. Entry point of the acceptor thread. */
    void run() {
        while (!acceptor.isClosed()) {
            try {
                final BlockingStream stream = acceptor.accept(acceptTimeoutMs());
                if (stream != null) {
                    onAccepted();
                    node.onAccepted(stream, this, connections);
                    hasPendingHandshake = true;
                }
            } catch (final IOException e) {
                onFailed(SocketErrors.operationFailed("accept at " + address().text(), e));
            } catch (final TransportException e) {
                onFailed(e);
            } catch (final OutOfMemoryError e) {
                onFailed(SocketErrors.outOfMemory(
                        node.config.transportName(), "a peer at " + address().text(), e));
            }
            sweepTimeouts();
        }
    }

    /** Returns the accept timeout: none without connections, short while a handshake is pending, and long otherwise. */
    private int acceptTimeoutMs() {
        if (connections.isEmpty()) {
            return 0;
        }
        final long checkIntervalMs =
                TimeUnit.NANOSECONDS.toMillis(MessageProgress.checkIntervalNs(node.config.messageTimeoutNs()));
        return hasPendingHandshake
                ? SWEEP_INTERVAL_MS
                : (int) Math.max(SWEEP_INTERVAL_MS, Math.min(checkIntervalMs, Integer.MAX_VALUE));
    }

    /**
     * Closes timed-out connections. Rate-limited, so that a burst of accepts does not scan all connections each time.
     */
    private void sweepTimeouts() {
        final long nowNs = System.nanoTime();
        if (nowNs - lastSweepNs >= SWEEP_INTERVAL_NS) {
            lastSweepNs = nowNs;
            hasPendingHandshake = false;
            // A lambda would be linked during the first messages of a cold start.
            for (final Iterator<BlockingConnection> iterator = connections.iterator(); iterator.hasNext(); ) {
                final BlockingConnection connection = iterator.next();
                if (connection.closeIfTimedOut(nowNs)) {
                    iterator.remove();
                } else if (connection.state() == ConnectionState.CONNECTING) {
                    hasPendingHandshake = true;
                }
            }
        }
    }

    /** Removes a closed connection immediately, because its buffers no longer count against the budget. Thread-safe. */
    void deregister(final BlockingConnection connection) {
        connections.remove(connection);
    }

    private void onFailed(final TransportException e) {
        if (!acceptor.isClosed()) {
            // Usually out of descriptors or threads. Pending peers stay in the backlog, so back off.
            node.context.errors().onError(e);
            LockSupport.parkNanos(this, ACCEPT_BACKOFF_NS);
        }
    }

    @Override
    public void close() {
        try {
            acceptor.close();
        } catch (final IOException e) {
            SocketErrors.report(
                    node.context, "close the listener at " + address().text(), e);
        }
        node.deregister(this);
        final Thread acceptorThread = thread;
        if (acceptorThread != null) {
            // The kernel keeps the port bound while the acceptor thread is in accept().
            NodeThreads.join(acceptorThread, node.context);
        }
    }
}
