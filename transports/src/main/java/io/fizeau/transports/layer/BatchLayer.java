package io.fizeau.transports.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.LayeredAcceptHandler;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.layer.RejectionCounters;
import io.fizeau.core.layer.RejectionReporter;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudgetExceededException;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import io.fizeau.core.settings.ThreadingMode;
import io.fizeau.core.transport.CloseReason;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.ConnectionHandler;
import io.fizeau.core.transport.ConnectionState;
import io.fizeau.core.transport.Delivery;
import io.fizeau.core.transport.EffectiveSettings;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.Listener;
import io.fizeau.core.transport.Node;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.SendStatus;
import io.fizeau.core.transport.ThreadRole;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Coalesces messages into batches, each message with a 4-byte length prefix. A batch is sent when it is full or its
 * first message has waited for the delay; {@link Connection#flush} does not send it earlier.
 */
public final class BatchLayer extends NamedLayer {
    static final Option<Duration> DELAY = Option.duration(
            "delay",
            Duration.ofNanos(50_000),
            Duration.ZERO,
            Duration.ofSeconds(1),
            "maximum time that a message waits for its batch to fill");
    /** The batch size that triggers a send. */
    public static final Option<Integer> BYTES =
            Option.integer("bytes", 8 << 10, 64, 1 << 20, "batch size in bytes that triggers a send");

    private static final int LENGTH_BYTES = Integer.BYTES;

    /** For the service loader. */
    public BatchLayer() {
        super("batch", "coalesces messages into batches by size and delay", DELAY, BYTES);
    }

    @Override
    public boolean mayCompress() {
        return false;
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees underlying) {
        if (!underlying.has(Guarantee.KEEPS_BOUNDARIES) || underlying.maxMessageBytes() <= LENGTH_BYTES) {
            throw TransportException.badRequest(
                    "layer batch needs a transport that preserves message boundaries and carries more than "
                            + LENGTH_BYTES + " bytes");
        }
        if (!underlying.has(Guarantee.DUPLEX)) {
            throw TransportException.badRequest(
                    "layer batch needs a duplex transport, because a server sends its batch after the requests have"
                            + " ended: remove the layer");
        }
        return underlying.withMaxMessageBytes(underlying.maxMessageBytes() - LENGTH_BYTES);
    }

    @Override
    public EffectiveSettings effectiveSettings(
            final Settings settings, final Guarantees guarantees, final EffectiveSettings underlying) {
        return new EffectiveSettings(
                settings, Math.max(batchBytes(settings, guarantees), underlying.batchBytes()), underlying.driverMode());
    }

    private static int batchBytes(final Settings settings, final Guarantees underlying) {
        return Math.min(settings.get(BYTES), underlying.maxMessageBytes());
    }

    @Override
    public Node wrap(
            final Settings settings, final Guarantees guarantees, final Node delegate, final NodeContext context) {
        return new BatchNode(settings, guarantees, delegate, context);
    }

    /** Tracks the connections with pending batches and flushes them on time. */
    private static final class BatchNode implements Node {
        private final Node delegate;
        private final Guarantees guarantees;
        private final NodeContext context;
        private final long delayNs;
        private final int batchBytes;
        /**
         * Whether all batches must be sent before each poll, because polls block and no other thread may send
         * meanwhile.
         */
        private final boolean shouldFlushBeforePoll;

        private final Object lock = new Object();
        private List<BatchConnection> pendingConnections = new ArrayList<>(); // guarded by lock
        private List<BatchConnection> flushingConnections =
                new ArrayList<>(); // swapped under lock; non-empty only during a flush
        private volatile boolean hasPending;
        private volatile boolean isClosed;
        private volatile @Nullable Thread flusherThread; // written under lock
        private int remainingLimit = Integer.MAX_VALUE; // messages that the current poll may still deliver

        BatchNode(
                final Settings settings, final Guarantees guarantees, final Node delegate, final NodeContext context) {
            this.delegate = delegate;
            this.guarantees = guarantees;
            this.context = context;
            this.delayNs = settings.get(DELAY).toNanos();
            this.batchBytes = batchBytes(settings, guarantees);
            this.shouldFlushBeforePoll =
                    guarantees.ioModel().blocksInPoll() && !guarantees.ioModel().allowsConcurrentSend();
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            final RejectionCounters listenerCounters = new RejectionCounters();
            return listenerCounters.decorate(delegate.listen(
                    address, new LayeredAcceptHandler(() -> new BatchConnection(this, handler, listenerCounters))));
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            final BatchConnection connection = new BatchConnection(this, handler, null);
            connection.bind(delegate.connect(address, connection));
            return connection;
        }

        @Override
        public int poll(final int limit) {
            if (flusherThread == null) {
                flushBatches(shouldFlushBeforePoll);
            }
            remainingLimit = limit;
            final int workCount = delegate.poll(limit);
            final int deliveredCount = limit - remainingLimit;
            remainingLimit = Integer.MAX_VALUE;
            return Math.max(workCount, deliveredCount);
        }

        @Override
        public void wakeUp() {
            delegate.wakeUp();
        }

        /** Schedules a connection that has a pending batch. */
        void schedule(final BatchConnection connection) {
            synchronized (lock) {
                if (!connection.isScheduled) {
                    connection.isScheduled = true;
                    pendingConnections.add(connection);
                    hasPending = true;
                }
                if (connection.needsFlusherThread()) {
                    if (flusherThread == null && !isClosed) {
                        flushingConnections = new ArrayList<>(); // a poll may still be iterating over the old list
                        flusherThread = context.threads(ThreadRole.worker("batch-flusher"))
                                .newThread(this::runFlusher);
                        flusherThread.start();
                    }
                    LockSupport.unpark(flusherThread);
                }
            }
        }

        /**
         * Sends expired batches, or all batches if forced. Called by either the polling thread or the flusher thread.
         * Holds no node lock while sending, because a send may block on the peer.
         *
         * @return the nanoseconds until the next batch is due, or {@link Long#MAX_VALUE} if there is none.
         */
        private long flushBatches(final boolean isForced) {
            long minWaitNs = Long.MAX_VALUE;
            if (hasPending) {
                final List<BatchConnection> connections;
                synchronized (lock) {
                    if (flusherThread != null && flusherThread != Thread.currentThread()) {
                        // The flusher thread started during this poll. Sending here could deadlock: the send would wait
                        // for the peer, while the peer waits for this poll.
                        return minWaitNs;
                    }
                    connections = pendingConnections;
                    pendingConnections = flushingConnections;
                    flushingConnections = connections;
                    hasPending = false;
                    connections.forEach(BatchConnection::unschedule);
                }
                final long nowNs = System.nanoTime();
                for (int i = 0; i < connections.size(); i++) {
                    final long waitNs = connections.get(i).flushBatch(nowNs, isForced);
                    if (waitNs != BatchConnection.EMPTY) {
                        minWaitNs = Math.min(minWaitNs, waitNs);
                        schedule(connections.get(i));
                    }
                }
                connections.clear();
            }
            return minWaitNs;
        }

        /** Runs the flusher thread, which is needed where polls cannot flush on time. */
        private void runFlusher() {
            long waitNs = flushBatches(false);
            // Check after each flush, because waiting for a lock can consume the unpark permit from close().
            while (!isClosed) {
                if (waitNs == Long.MAX_VALUE && !hasPending) {
                    LockSupport.park(this);
                } else {
                    LockSupport.parkNanos(this, Math.min(waitNs, delayNs));
                }
                waitNs = flushBatches(false);
            }
        }

        @Override
        public void close() {
            isClosed = true;
            delegate.close();
            final Thread thread;
            synchronized (lock) {
                thread = flusherThread;
            }
            if (thread != null && thread != Thread.currentThread()) {
                LockSupport.unpark(thread);
                try {
                    thread.join();
                } catch (final InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /**
     * A batching connection. A lock guards the send state, because the node may flush concurrently with the
     * application.
     */
    private static final class BatchConnection extends LayeredConnection {
        static final long EMPTY = -1;
        private static final long RETRY_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(50);

        private final BatchNode node;
        private final RejectionReporter rejections;
        private volatile boolean isRejected; // written by the delivering or the sending thread
        private final ReentrantLock lock = new ReentrantLock();
        private final MemoryAccount memory = new MemoryAccount();
        private final UnsafeBuffer batch = new UnsafeBuffer(new byte[0]);
        private int pendingBytes;
        private long deadlineNs;
        private boolean isScheduled; // guarded by the node's lock

        // Confined to the delivering thread.
        private int deliveredBytes; // offset at which delivery of the batch resumes after a RETRY
        private int remainingLimit; // messages that this connection's current poll may still deliver
        private boolean isPolling;

        BatchConnection(
                final BatchNode node,
                final ConnectionHandler handler,
                final @Nullable RejectionCounters listenerCounters) {
            super(handler);
            this.node = node;
            this.rejections = new RejectionReporter("batch", node.context, listenerCounters);
        }

        @Override
        public int maxMessageBytes() {
            return underlying().maxMessageBytes() - LENGTH_BYTES;
        }

        /**
         * Returns whether a flusher thread is needed to send batches on time, because the transport has internal
         * threads or blocking polls.
         */
        boolean needsFlusherThread() {
            return node.guarantees.ioModel().allowsConcurrentSend()
                    && (threadingMode() == ThreadingMode.INTERNAL
                            || node.guarantees.ioModel().blocksInPoll());
        }

        @Override
        public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
            final Connection target = underlying();
            final ConnectionState state = target.state();
            if (state != ConnectionState.OPEN || length > maxMessageBytes()) {
                return rejectionStatus(state);
            }
            try {
                return append(target, buffer, offset, length);
            } catch (final MemoryBudgetExceededException e) {
                isRejected = true;
                rejections.reject(target, String.valueOf(e.getMessage()));
                return SendStatus.CLOSED;
            }
        }

        private SendStatus append(
                final Connection target, final DirectBuffer buffer, final int offset, final int length) {
            final boolean isFirst;
            lock.lock();
            try {
                if (pendingBytes > 0 && pendingBytes + LENGTH_BYTES + length > batch.capacity()) {
                    final SendStatus status = sendBatch(target);
                    if (status != SendStatus.ACCEPTED) {
                        return status;
                    }
                }
                if (batch.capacity() < LENGTH_BYTES + length) {
                    batch.wrap(memory.replace(batch.byteArray(), Math.max(node.batchBytes, LENGTH_BYTES + length)));
                }
                batch.putInt(pendingBytes, length, ByteOrder.LITTLE_ENDIAN);
                batch.putBytes(pendingBytes + LENGTH_BYTES, buffer, offset, length);
                isFirst = pendingBytes == 0;
                pendingBytes += LENGTH_BYTES + length;
                if (isFirst) {
                    deadlineNs = System.nanoTime() + node.delayNs;
                }
                if (pendingBytes >= node.batchBytes || node.delayNs == 0) {
                    sendBatch(target); // the batch stays pending on back pressure
                }
            } finally {
                lock.unlock();
            }
            if (isFirst) {
                node.schedule(this);
            }
            return SendStatus.ACCEPTED;
        }

        /** Marks this connection as no longer scheduled for a flush. Requires the node's lock. */
        void unschedule() {
            isScheduled = false;
        }

        private SendStatus sendBatch(final Connection target) {
            final SendStatus status = target.send(batch, 0, pendingBytes);
            if (status == SendStatus.ACCEPTED) {
                pendingBytes = 0;
            }
            return status;
        }

        /**
         * Sends the batch if it is due or forced. Returns the nanoseconds until the next attempt, or {@link #EMPTY}.
         */
        long flushBatch(final long nowNs, final boolean isForced) {
            final Connection target = underlying();
            lock.lock();
            try {
                if (pendingBytes > 0 && target.state() == ConnectionState.OPEN) {
                    if (!isForced && nowNs - deadlineNs < 0) {
                        return deadlineNs - nowNs;
                    }
                    if (sendBatch(target) == SendStatus.BACK_PRESSURED) {
                        return RETRY_INTERVAL_NS;
                    }
                    target.flush();
                }
                return EMPTY;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public SendStatus flush() {
            return flushBatch(System.nanoTime(), false) == EMPTY ? underlying().flush() : SendStatus.BACK_PRESSURED;
        }

        @Override
        public SendStatus shutdownOutput() {
            return flushBatch(System.nanoTime(), true) == EMPTY
                    ? underlying().shutdownOutput()
                    : SendStatus.BACK_PRESSURED;
        }

        @Override
        public int poll(final int limit) {
            if (!needsFlusherThread()) { // otherwise a blocked send would stall reading
                flushBatch(System.nanoTime(), node.shouldFlushBeforePoll);
            }
            isPolling = true;
            remainingLimit = limit;
            final int workCount = underlying().poll(limit);
            isPolling = false;
            return Math.max(workCount, limit - remainingLimit);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            while (deliveredBytes < length) {
                final int messageBytes = deliveredBytes + LENGTH_BYTES > length
                        ? -1
                        : buffer.getInt(offset + deliveredBytes, ByteOrder.LITTLE_ENDIAN);
                if (messageBytes < 0 || messageBytes > length - deliveredBytes - LENGTH_BYTES) {
                    isRejected = true;
                    rejections.reject(connection, "the peer sent a malformed batch: use the same layers on both sides");
                    break;
                }
                if (!canDeliver()
                        || handler().onMessage(this, buffer, offset + deliveredBytes + LENGTH_BYTES, messageBytes)
                                == Delivery.RETRY) {
                    return Delivery.RETRY;
                }
                countDelivery();
                deliveredBytes += LENGTH_BYTES + messageBytes;
                if (connection.state() == ConnectionState.CLOSED) {
                    break; // closed by the handler
                }
            }
            deliveredBytes = 0;
            if (threadingMode() == ThreadingMode.INTERNAL
                    && !node.guarantees.ioModel().allowsConcurrentSend()) {
                flushBatch(System.nanoTime(), true); // only callbacks may send
            }
            return Delivery.CONSUMED;
        }

        @Override
        public @Nullable CloseReason closeReason() {
            final CloseReason reason = super.closeReason();
            return reason == null ? null : translateCloseReason(reason);
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            memory.close();
            super.onClosed(connection, translateCloseReason(reason));
        }

        private CloseReason translateCloseReason(final CloseReason reason) {
            return isRejected && reason == CloseReason.LOCAL ? CloseReason.PROTOCOL_ERROR : reason;
        }

        private boolean canDeliver() {
            return isPolling
                    ? remainingLimit > 0
                    : threadingMode() == ThreadingMode.INTERNAL || node.remainingLimit > 0;
        }

        private void countDelivery() {
            if (isPolling) {
                remainingLimit--;
            } else if (threadingMode() == ThreadingMode.CALLER) {
                node.remainingLimit--;
            }
        }
    }
}
