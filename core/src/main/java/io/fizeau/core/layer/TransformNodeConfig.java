package io.fizeau.core.layer;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.util.Collections;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The configuration and state that all connections of one {@link TransformLayer} node share.
 *
 * @param layer the layer.
 * @param settings the layer's settings.
 * @param source the transform factory.
 * @param below the guarantees of the underlying stack.
 * @param context the error handler and thread factory.
 * @param handshakeMonitor the monitor of pending handshakes.
 */
record TransformNodeConfig(
        TransformLayer layer,
        Settings settings,
        TransformSource source,
        Guarantees below,
        NodeContext context,
        HandshakeMonitor handshakeMonitor) {
    static TransformNodeConfig of(
            final TransformLayer layer, final Settings settings, final Guarantees below, final NodeContext context) {
        return new TransformNodeConfig(
                layer,
                settings,
                layer.source(settings, below),
                below,
                context,
                new HandshakeMonitor(
                        context, below.has(Guarantee.POLLED_PER_CONNECTION), below.has(Guarantee.BLOCKING_DELIVERY)));
    }

    boolean isReliable() {
        return below.has(Guarantee.RELIABLE);
    }

    /** Returns whether one thread may send while another delivers. */
    boolean supportsConcurrentSend() {
        return below.has(Guarantee.CONCURRENT_SEND);
    }

    /**
     * Returns the max message length whose encoded form always fits the underlying transport.
     *
     * @param maxBytesBelow the max message length of the underlying transport.
     * @throws TransportException if not even a 1-byte message fits.
     */
    static int maxMessageBytes(final TransformLayer layer, final Settings settings, final int maxBytesBelow) {
        int fits = 0;
        long tooLong = maxBytesBelow + 1L;
        while (tooLong - fits > 1) {
            final int middle = (int) ((fits + tooLong) >>> 1);
            if ((long) middle + layer.maxOverheadBytes(settings, middle) <= maxBytesBelow) {
                fits = middle;
            } else {
                tooLong = middle;
            }
        }
        if (fits == 0) {
            throw TransportException.badRequest("layer " + layer.name()
                    + " does not fit: a 1-byte message may grow by " + layer.maxOverheadBytes(settings, 1)
                    + " bytes, but the max message length of the underlying transport is " + maxBytesBelow);
        }
        return fits;
    }

    /**
     * Runs the retransmission and timeout checks for a node's pending handshakes.
     *
     * <p>Caller-driven connections retransmit only from the node's poll, because no other thread may send on them.
     * Connections with internal threads or blocking polls are checked by a timer thread, which starts lazily and parks
     * while no handshake is pending.
     */
    static final class HandshakeMonitor {
        private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

        private final Queue<TransformConnection> pending = new ConcurrentLinkedQueue<>();
        private final NodeContext context;
        private final boolean isPolledPerConnection;
        private final boolean isBlocking;
        private volatile boolean isClosed; // written by close
        private volatile @Nullable Thread thread; // written under this monitor
        private long lastCheckNs; // polling thread only, as is the next field
        private Iterator<TransformConnection> roundRobin = Collections.emptyIterator();

        HandshakeMonitor(final NodeContext context, final boolean isPolledPerConnection, final boolean isBlocking) {
            this.context = context;
            this.isPolledPerConnection = isPolledPerConnection;
            this.isBlocking = isBlocking;
        }

        /** Monitors a connection until its handshake is over. Thread-safe. */
        void add(final TransformConnection connection) {
            pending.add(connection);
            if (isBlocking || connection.threadingMode() == ThreadingMode.INTERNAL) {
                LockSupport.unpark(startedThread());
            }
        }

        /** Removes a closed connection immediately, because the budget no longer counts its buffers. Thread-safe. */
        void remove(final TransformConnection connection) {
            pending.remove(connection);
        }

        /** Services the pending handshakes and returns the work count. Called by the thread that polls the node. */
        int poll() {
            if (isClosed || pending.isEmpty()) {
                return 0;
            }
            final long nowNs = System.nanoTime();
            if (nowNs - lastCheckNs >= INTERVAL_NS) {
                lastCheckNs = nowNs;
                check(nowNs, true);
            }
            return isPolledPerConnection ? pollHandshakes() : 0;
        }

        /**
         * Polls the pending connections, which the application does not poll before they are open. If polls block, each
         * call polls only one connection, round-robin, so many silent peers cost no more than one read timeout.
         */
        private int pollHandshakes() {
            int workCount = 0;
            if (!roundRobin.hasNext()) {
                roundRobin = pending.iterator();
            }
            boolean hasBlocked = false;
            while (!hasBlocked && roundRobin.hasNext()) {
                final TransformConnection connection = roundRobin.next();
                workCount += connection.pollHandshake();
                hasBlocked = isBlocking && connection.threadingMode() == ThreadingMode.CALLER;
            }
            return workCount;
        }

        /** Stops and joins the timer thread. Idempotent. Must not be called from a callback. */
        void close() {
            isClosed = true;
            final Thread monitorThread;
            synchronized (this) {
                monitorThread = thread;
            }
            if (monitorThread == null) {
                return;
            }
            LockSupport.unpark(monitorThread);
            boolean isInterrupted = false;
            while (monitorThread.isAlive()) {
                try {
                    monitorThread.join();
                } catch (final InterruptedException e) {
                    isInterrupted = true;
                }
            }
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }

        private void check(final long nowNs, final boolean isPollingThread) {
            pending.removeIf(connection -> checkHandshake(connection, nowNs, isPollingThread));
        }

        private boolean checkHandshake(
                final TransformConnection connection, final long nowNs, final boolean isPollingThread) {
            try {
                return connection.checkHandshake(nowNs, isPollingThread);
            } catch (final RuntimeException e) {
                context.errors().onError(e);
                return true; // drop this connection and continue with the others
            }
        }

        private @Nullable Thread startedThread() {
            final Thread running = thread;
            return running != null ? running : start();
        }

        private synchronized @Nullable Thread start() {
            if (thread == null && !isClosed) {
                final Thread created =
                        context.threads(ThreadRole.worker("handshake")).newThread(this::run);
                created.start();
                thread = created;
            }
            return thread;
        }

        private void run() {
            while (!isClosed) {
                if (pending.isEmpty()) {
                    LockSupport.park(this);
                } else {
                    check(System.nanoTime(), false);
                    LockSupport.parkNanos(this, INTERVAL_NS);
                }
            }
        }
    }
}
