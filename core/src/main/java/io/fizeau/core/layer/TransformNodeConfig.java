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
 * @param underlyingGuarantees the guarantees of the underlying stack.
 * @param context the error handler and thread factory.
 * @param handshakeMonitor the monitor of pending handshakes.
 */
record TransformNodeConfig(
        TransformLayer layer,
        Settings settings,
        TransformSource source,
        Guarantees underlyingGuarantees,
        NodeContext context,
        HandshakeMonitor handshakeMonitor) {
    static TransformNodeConfig of(
            final TransformLayer layer,
            final Settings settings,
            final Guarantees underlyingGuarantees,
            final NodeContext context) {
        return new TransformNodeConfig(
                layer,
                settings,
                layer.source(settings, underlyingGuarantees),
                underlyingGuarantees,
                context,
                new HandshakeMonitor(
                        context,
                        underlyingGuarantees.ioModel().isThreadPerConnection(),
                        underlyingGuarantees.ioModel().blocksInPoll()));
    }

    boolean isReliable() {
        return underlyingGuarantees.has(Guarantee.RELIABLE);
    }

    /** Returns whether one thread may send while another delivers. */
    boolean supportsConcurrentSend() {
        return underlyingGuarantees.ioModel().allowsConcurrentSend();
    }

    /**
     * Returns the maximum message length whose encoded form always fits the underlying transport.
     *
     * @param underlyingMaxBytes the maximum message length of the underlying transport.
     * @throws TransportException if not even a 1-byte message fits.
     */
    static int maxMessageBytes(final TransformLayer layer, final Settings settings, final int underlyingMaxBytes) {
        int maxFittingLength = 0;
        long minOversizedLength = underlyingMaxBytes + 1L;
        while (minOversizedLength - maxFittingLength > 1) {
            final int candidateLength = (int) ((maxFittingLength + minOversizedLength) >>> 1);
            if ((long) candidateLength + layer.maxOverheadBytes(settings, candidateLength) <= underlyingMaxBytes) {
                maxFittingLength = candidateLength;
            } else {
                minOversizedLength = candidateLength;
            }
        }
        if (maxFittingLength == 0) {
            throw TransportException.badRequest("layer " + layer.name()
                    + " does not fit: a 1-byte message may grow by " + layer.maxOverheadBytes(settings, 1)
                    + " bytes, but the max message length of the underlying transport is " + underlyingMaxBytes);
        }
        return maxFittingLength;
    }

    /**
     * Runs the retransmission and timeout checks for a node's pending handshakes.
     *
     * <p>Caller-driven connections retransmit only from the node's poll, because no other thread may send on them.
     * Connections with internal threads or blocking polls are checked by a timer thread, which starts lazily and parks
     * while no handshake is pending.
     */
    static final class HandshakeMonitor {
        private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

        private final Queue<TransformConnection> pendingConnections = new ConcurrentLinkedQueue<>();
        private final NodeContext context;
        private final boolean isPolledPerConnection;
        private final boolean isBlocking;
        private volatile boolean isClosed; // written by close
        private volatile @Nullable Thread thread; // written under this monitor
        private long lastCheckNs; // polling thread only, as is the next field
        private Iterator<TransformConnection> roundRobinIterator = Collections.emptyIterator();

        HandshakeMonitor(final NodeContext context, final boolean isPolledPerConnection, final boolean isBlocking) {
            this.context = context;
            this.isPolledPerConnection = isPolledPerConnection;
            this.isBlocking = isBlocking;
        }

        /** Monitors a connection until its handshake is over. Thread-safe. */
        void add(final TransformConnection connection) {
            pendingConnections.add(connection);
            if (isBlocking || connection.threadingMode() == ThreadingMode.INTERNAL) {
                LockSupport.unpark(getOrStartThread());
            }
        }

        /**
         * Removes a closed connection immediately, so that its buffers can be garbage collected. The memory budget no
         * longer counts them. Thread-safe.
         */
        void remove(final TransformConnection connection) {
            pendingConnections.remove(connection);
        }

        /** Services the pending handshakes and returns the work count. Called by the thread that polls the node. */
        int poll() {
            if (isClosed || pendingConnections.isEmpty()) {
                return 0;
            }
            final long nowNs = System.nanoTime();
            if (nowNs - lastCheckNs >= CHECK_INTERVAL_NS) {
                lastCheckNs = nowNs;
                checkHandshakes(nowNs, true);
            }
            return isPolledPerConnection ? pollHandshakes() : 0;
        }

        /**
         * Polls the pending connections, which the application does not poll before they are open. If polls block, each
         * call polls only one connection, round-robin, so many silent peers cost no more than one read timeout.
         */
        private int pollHandshakes() {
            int workCount = 0;
            if (!roundRobinIterator.hasNext()) {
                roundRobinIterator = pendingConnections.iterator();
            }
            boolean hasBlocked = false;
            while (!hasBlocked && roundRobinIterator.hasNext()) {
                final TransformConnection connection = roundRobinIterator.next();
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

        private void checkHandshakes(final long nowNs, final boolean isPollingThread) {
            pendingConnections.removeIf(connection -> checkHandshake(connection, nowNs, isPollingThread));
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

        private @Nullable Thread getOrStartThread() {
            final Thread runningThread = thread;
            return runningThread != null ? runningThread : start();
        }

        private synchronized @Nullable Thread start() {
            if (thread == null && !isClosed) {
                final Thread newThread =
                        context.threads(ThreadRole.worker("handshake")).newThread(this::run);
                newThread.start();
                thread = newThread;
            }
            return thread;
        }

        private void run() {
            while (!isClosed) {
                if (pendingConnections.isEmpty()) {
                    LockSupport.park(this);
                } else {
                    checkHandshakes(System.nanoTime(), false);
                    LockSupport.parkNanos(this, CHECK_INTERVAL_NS);
                }
            }
        }
    }
}
