package io.fizeau.transports.datagram.node;

import io.fizeau.transports.datagram.session.DatagramBuffer;
import io.fizeau.transports.datagram.session.Deadlines;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The duty cycle of a datagram node and its state between polls. Confined to the polling thread, except for
 * {@link #scheduleAt}.
 */
final class DatagramLoop {
    private static final int MAX_DATAGRAM_BYTES = 64 << 10;
    private static final int MAX_DATAGRAMS_PER_DRAIN = 64;
    private static final long MAX_TIMER_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final DatagramBuffer receiveBuffer = DatagramBuffer.direct(MAX_DATAGRAM_BYTES);
    private final ArrayDeque<DatagramConnection> dirtyConnections = new ArrayDeque<>();
    private final ArrayDeque<DatagramConnection> pendingDeliveries = new ArrayDeque<>();
    private final AtomicLong nextDeadlineNs = new AtomicLong(System.nanoTime());
    private final boolean hasReceiveBuffering;
    private @Nullable Thread pollingThread;
    private @Nullable DatagramConnection polledConnection;
    private int limit;
    private int remainingMessages;
    private boolean didWork;

    /**
     * Creates a loop.
     *
     * @param hasReceiveBuffering whether the protocol can buffer all data that the peer may send until the handler
     *     consumes it. If so, the loop keeps receiving even when it cannot deliver, so that it still processes ACKs and
     *     heartbeats.
     */
    DatagramLoop(final boolean hasReceiveBuffering) {
        this.hasReceiveBuffering = hasReceiveBuffering;
    }

    /** Starts a poll of one connection, or of all connections if {@code onlyConnection} is null. */
    void beginPoll(final int messageLimit, final @Nullable DatagramConnection onlyConnection) {
        if (pollingThread == null) {
            pollingThread = Thread.currentThread();
        }
        polledConnection = onlyConnection;
        limit = messageLimit;
        remainingMessages = messageLimit;
        didWork = false;
    }

    /** Ends a poll and returns its work count. */
    int endPoll() {
        final int messageCount = limit - remainingMessages;
        remainingMessages = 0;
        return messageCount > 0 || !didWork ? messageCount : 1;
    }

    int pollConnection(final DatagramConnection connection, final int messageLimit) {
        beginPoll(messageLimit, connection);
        if (connection.isDeliveryPending) {
            connection.deliver();
        }
        drain(connection.socket);
        processDirty();
        if (connection.isDue(System.nanoTime())) {
            connection.processPending();
        }
        final int deliveredCount = limit - remainingMessages;
        remainingMessages = 0;
        polledConnection = null;
        return deliveredCount;
    }

    /**
     * Returns whether to keep receiving. This is the case while the poll's message limit is not reached, and also while
     * redeliveries are pending, so that they do not delay ACKs and heartbeats.
     */
    boolean canReceive() {
        return remainingMessages > 0 || (hasReceiveBuffering && !pendingDeliveries.isEmpty());
    }

    /** Returns whether a message of this connection may be delivered now. */
    boolean canDeliver(final DatagramConnection connection) {
        return remainingMessages > 0 && (polledConnection == null || polledConnection == connection);
    }

    void onDelivered() {
        remainingMessages--;
    }

    /** Redelivers messages that the handler did not consume or that exceeded the limit of an earlier poll. */
    void deliverPending() {
        for (int remaining = pendingDeliveries.size(); remaining > 0 && remainingMessages > 0; remaining--) {
            final DatagramConnection connection = pendingDeliveries.poll();
            if (connection == null) {
                return;
            }
            connection.isDeliveryPending = false;
            connection.deliver();
        }
    }

    /**
     * Receives a bounded batch of datagrams.
     *
     * @return false if more datagrams may be available.
     */
    boolean drain(final NodeSocket socket) {
        for (int count = 0; count < MAX_DATAGRAMS_PER_DRAIN && canReceive(); count++) {
            if (!socket.receive(receiveBuffer)) {
                return true;
            }
            didWork = true;
        }
        return false;
    }

    /** Runs the pending flushes and ACKs, once per connection for the whole receive batch. */
    void processDirty() {
        for (int remaining = dirtyConnections.size(); remaining > 0; remaining--) {
            final DatagramConnection connection = dirtyConnections.poll();
            if (connection == null) {
                return;
            }
            connection.isDirty = false;
            connection.processPending();
        }
    }

    boolean isTimerDue(final long nowNs) {
        return nowNs - nextDeadlineNs.get() >= 0;
    }

    /** Runs the expired timers of all connections. */
    void onTimer(final DatagramConnection[] connections, final long nowNs) {
        // Reset before the scan, so that a deadline scheduled concurrently is not lost.
        nextDeadlineNs.set(nowNs + MAX_TIMER_INTERVAL_NS);
        for (final DatagramConnection connection : connections) {
            if (connection.isDue(nowNs)) {
                didWork = true;
                connection.processPending();
            } else {
                connection.scheduleDeadline();
            }
        }
    }

    /** Schedules a timer check no later than the deadline, which may be {@code NEVER}. Thread-safe. */
    void scheduleAt(final long deadlineNs) {
        long scheduledNs = nextDeadlineNs.get();
        while (Deadlines.earlier(scheduledNs, deadlineNs) != scheduledNs
                && !nextDeadlineNs.compareAndSet(scheduledNs, deadlineNs)) {
            scheduledNs = nextDeadlineNs.get();
        }
    }

    void markDirty(final DatagramConnection connection) {
        if (!connection.isDirty) {
            connection.isDirty = true;
            dirtyConnections.add(connection);
        }
    }

    void scheduleRedelivery(final DatagramConnection connection) {
        if (!connection.isDeliveryPending) {
            connection.isDeliveryPending = true;
            pendingDeliveries.add(connection);
        }
    }

    boolean isPollingThread() {
        return Thread.currentThread() == pollingThread;
    }
}
