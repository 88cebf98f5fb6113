package io.fizeau.transports.layer;

import io.fizeau.core.address.Address;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.layer.LayeredConnection;
import io.fizeau.core.layer.Refusals;
import io.fizeau.core.layer.Refusals.Tally;
import io.fizeau.core.memory.MemoryAccount;
import io.fizeau.core.memory.MemoryBudget;
import io.fizeau.core.settings.Driving;
import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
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
 * Holds messages back for a moment, and sends them together as one. Each has four bytes with its length before it. A batch leaves when it is
 * full, or when its first message has waited for the delay; {@link Connection#flush} does not shorten it.
 */
public final class BatchLayer extends NamedLayer {
    static final Option<Duration> DELAY = Option.duration(
            "delay",
            Duration.ofNanos(50_000),
            Duration.ZERO,
            Duration.ofSeconds(1),
            "how long a message may wait for others");
    /** The length at which a batch leaves. */
    public static final Option<Integer> BYTES =
            Option.integer("bytes", 8 << 10, 64, 1 << 20, "a batch of this length leaves at once");

    private static final int LENGTH_BYTES = Integer.BYTES;

    /** Found by the service loader. */
    public BatchLayer() {
        super("batch", "messages that wait for each other for a moment, and travel together", DELAY, BYTES);
    }

    @Override
    public Guarantees guarantees(final Settings settings, final Guarantees below) {
        if (!below.has(Guarantee.KEEPS_BOUNDARIES) || below.maxMessageBytes() <= LENGTH_BYTES) {
            throw TransportException.badRequest(
                    "layer batch needs a transport that keeps the boundaries of messages of more than " + LENGTH_BYTES
                            + " bytes");
        }
        return below.withMaxMessageBytes(below.maxMessageBytes() - LENGTH_BYTES);
    }

    @Override
    public EffectiveSettings effectiveSettings(
            final Settings settings, final Guarantees guarantees, final EffectiveSettings below) {
        return new EffectiveSettings(
                settings, Math.max(batchBytes(settings, guarantees), below.batchBytes()), below.driverMode());
    }

    private static int batchBytes(final Settings settings, final Guarantees below) {
        return Math.min(settings.get(BYTES), below.maxMessageBytes());
    }

    @Override
    public Node wrap(final Settings settings, final Guarantees promised, final Node below, final NodeContext context) {
        return new BatchNode(settings, promised, below, context);
    }

    /** Knows which connections hold something back. */
    private static final class BatchNode implements Node {
        private final Node below;
        private final Guarantees promised;
        private final NodeContext context;
        private final long delayNs;
        private final int batchBytes;
        /** Whether a poll sleeps, and no other thread may send meanwhile. */
        private final boolean isSleeping;

        private final Object lock = new Object();
        private List<BatchConnection> holding = new ArrayList<>(); // under the lock
        private List<BatchConnection> pushing = new ArrayList<>(); // under the lock; empty but for who pushes
        private volatile boolean isHolding;
        private volatile boolean isClosed;
        private volatile @Nullable Thread pusher; // written under the lock
        private int room = Integer.MAX_VALUE; // how many messages the poll may still deliver

        BatchNode(final Settings settings, final Guarantees promised, final Node below, final NodeContext context) {
            this.below = below;
            this.promised = promised;
            this.context = context;
            this.delayNs = settings.get(DELAY).toNanos();
            this.batchBytes = batchBytes(settings, promised);
            this.isSleeping = promised.has(Guarantee.BLOCKING_DELIVERY) && !promised.has(Guarantee.CONCURRENT_SEND);
        }

        @Override
        public Listener listen(final Address address, final ConnectionHandler handler) {
            final Tally tally = new Tally();
            return tally.around(below.listen(
                    address, new LayeredConnection.Accepting(() -> new BatchConnection(this, handler, tally))));
        }

        @Override
        public Connection connect(final Address address, final ConnectionHandler handler) {
            final BatchConnection connection = new BatchConnection(this, handler, null);
            connection.bind(below.connect(address, connection));
            return connection;
        }

        @Override
        public int poll(final int limit) {
            if (pusher == null) {
                push(isSleeping);
            }
            room = limit;
            final int work = below.poll(limit);
            final int delivered = limit - room;
            room = Integer.MAX_VALUE;
            return Math.max(work, delivered);
        }

        /** Minds a connection that has begun to hold something back. */
        void hold(final BatchConnection connection) {
            synchronized (lock) {
                if (!connection.isListed) {
                    connection.isListed = true;
                    holding.add(connection);
                    isHolding = true;
                }
                if (connection.isPushedByThread()) {
                    if (pusher == null && !isClosed) {
                        pushing = new ArrayList<>(); // a poll may still go through the old one
                        pusher = context.threads(ThreadRole.worker("batch-flusher"))
                                .newThread(this::run);
                        pusher.start();
                    }
                    LockSupport.unpark(pusher);
                }
            }
        }

        /**
         * Sends what has waited long enough, or all. By one thread: the one that polls, or the one that is there for this. It has no lock
         * while it sends, because that may wait for a peer.
         *
         * @return for how long the next batch may still wait, in ns; {@link Long#MAX_VALUE} if there is none.
         */
        private long push(final boolean isAll) {
            long leastNs = Long.MAX_VALUE;
            if (isHolding) {
                final List<BatchConnection> taken;
                synchronized (lock) {
                    if (pusher != null && pusher != Thread.currentThread()) {
                        // It has begun since this poll did. A send may wait for the peer, and the peer for this poll.
                        return leastNs;
                    }
                    taken = holding;
                    holding = pushing;
                    pushing = taken;
                    isHolding = false;
                    taken.forEach(BatchConnection::forget);
                }
                final long nowNs = System.nanoTime();
                for (int i = 0; i < taken.size(); i++) {
                    final long waitsNs = taken.get(i).push(nowNs, isAll);
                    if (waitsNs != BatchConnection.EMPTY) {
                        leastNs = Math.min(leastNs, waitsNs);
                        hold(taken.get(i));
                    }
                }
                taken.clear();
            }
            return leastNs;
        }

        /** Where no poll comes in time. */
        private void run() {
            long waitsNs = push(false);
            // Asked after each push, because waiting for its locks takes the wake-up by close().
            while (!isClosed) {
                if (waitsNs == Long.MAX_VALUE && !isHolding) {
                    LockSupport.park(this);
                } else {
                    LockSupport.parkNanos(this, Math.min(waitsNs, delayNs));
                }
                waitsNs = push(false);
            }
        }

        @Override
        public void close() {
            isClosed = true;
            below.close();
            final Thread last;
            synchronized (lock) {
                last = pusher;
            }
            if (last != null && last != Thread.currentThread()) {
                LockSupport.unpark(last);
                try {
                    last.join();
                } catch (final InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /** The sending side is under the lock, because the node may send beside its user. */
    private static final class BatchConnection extends LayeredConnection {
        static final long EMPTY = -1;
        private static final long AGAIN_NS = TimeUnit.MICROSECONDS.toNanos(50);

        private final BatchNode node;
        private final Refusals refusals;
        private volatile boolean isRefused; // the delivering or the sending thread
        private final ReentrantLock lock = new ReentrantLock();
        private final MemoryAccount memory = new MemoryAccount();
        private final UnsafeBuffer batch = new UnsafeBuffer(new byte[0]);
        private int held; // bytes
        private long dueNs;
        private boolean isListed; // under the node's lock

        // The delivering thread
        private int delivered; // bytes of the batch that the handler was given before it refused one
        private int room; // how many messages its own poll may still deliver
        private boolean isPolled;

        BatchConnection(final BatchNode node, final ConnectionHandler handler, final @Nullable Tally tally) {
            super(handler);
            this.node = node;
            this.refusals = new Refusals("batch", node.context, tally);
        }

        @Override
        public int maxMessageBytes() {
            return below().maxMessageBytes() - LENGTH_BYTES;
        }

        /** Whether the transport's own threads, or a poll that sleeps, leave it to another one to send in time. */
        boolean isPushedByThread() {
            return node.promised.has(Guarantee.CONCURRENT_SEND)
                    && (driving() == Driving.OWN || node.promised.has(Guarantee.BLOCKING_DELIVERY));
        }

        @Override
        public SendStatus send(final DirectBuffer buffer, final int offset, final int length) {
            final Connection to = below();
            final ConnectionState state = to.state();
            if (state != ConnectionState.OPEN || length > maxMessageBytes()) {
                return refused(state);
            }
            try {
                return append(to, buffer, offset, length);
            } catch (final MemoryBudget.ExceededException e) {
                isRefused = true;
                refusals.refuse(to, e.getMessage());
                return SendStatus.CLOSED;
            }
        }

        private SendStatus append(final Connection to, final DirectBuffer buffer, final int offset, final int length) {
            final boolean isFirst;
            lock.lock();
            try {
                if (held > 0 && held + LENGTH_BYTES + length > batch.capacity()) {
                    final SendStatus status = sendBatch(to);
                    if (status != SendStatus.ACCEPTED) {
                        return status;
                    }
                }
                if (batch.capacity() < LENGTH_BYTES + length) {
                    batch.wrap(memory.replace(batch.byteArray(), Math.max(node.batchBytes, LENGTH_BYTES + length)));
                }
                batch.putInt(held, length, ByteOrder.LITTLE_ENDIAN);
                batch.putBytes(held + LENGTH_BYTES, buffer, offset, length);
                isFirst = held == 0;
                held += LENGTH_BYTES + length;
                if (isFirst) {
                    dueNs = System.nanoTime() + node.delayNs;
                }
                if (held >= node.batchBytes || node.delayNs == 0) {
                    sendBatch(to); // if it is not taken, it stays
                }
            } finally {
                lock.unlock();
            }
            if (isFirst) {
                node.hold(this);
            }
            return SendStatus.ACCEPTED;
        }

        /** Under the node's lock. */
        void forget() {
            isListed = false;
        }

        private SendStatus sendBatch(final Connection to) {
            final SendStatus status = to.send(batch, 0, held);
            if (status == SendStatus.ACCEPTED) {
                held = 0;
            }
            return status;
        }

        /** {@return for how long it may still wait, in ns, or {@link #EMPTY}} */
        long push(final long nowNs, final boolean isAll) {
            final Connection to = below();
            lock.lock();
            try {
                if (held > 0 && to.state() == ConnectionState.OPEN) {
                    if (!isAll && nowNs - dueNs < 0) {
                        return dueNs - nowNs;
                    }
                    if (sendBatch(to) == SendStatus.BACK_PRESSURED) {
                        return AGAIN_NS;
                    }
                    to.flush();
                }
                return EMPTY;
            } finally {
                lock.unlock();
            }
        }

        @Override
        public SendStatus flush() {
            return push(System.nanoTime(), false) == EMPTY ? below().flush() : SendStatus.BACK_PRESSURED;
        }

        @Override
        public SendStatus shutdownOutput() {
            return push(System.nanoTime(), true) == EMPTY ? below().shutdownOutput() : SendStatus.BACK_PRESSURED;
        }

        @Override
        public int poll(final int limit) {
            if (!isPushedByThread()) { // else a send that waits would keep it from reading
                push(System.nanoTime(), node.isSleeping);
            }
            isPolled = true;
            room = limit;
            final int work = below().poll(limit);
            isPolled = false;
            return Math.max(work, limit - room);
        }

        @Override
        public Delivery onMessage(
                final Connection connection, final DirectBuffer buffer, final int offset, final int length) {
            while (delivered < length) {
                final int bytes = delivered + LENGTH_BYTES > length
                        ? -1
                        : buffer.getInt(offset + delivered, ByteOrder.LITTLE_ENDIAN);
                if (bytes < 0 || bytes > length - delivered - LENGTH_BYTES) {
                    isRefused = true;
                    refusals.refuse(connection, "what the peer sent is no batch: give both ends the same layers");
                    break;
                }
                if (!hasRoom()
                        || handler().onMessage(this, buffer, offset + delivered + LENGTH_BYTES, bytes)
                                == Delivery.RETRY) {
                    return Delivery.RETRY;
                }
                take();
                delivered += LENGTH_BYTES + bytes;
                if (connection.state() == ConnectionState.CLOSED) {
                    break; // by the handler
                }
            }
            delivered = 0;
            if (driving() == Driving.OWN && !node.promised.has(Guarantee.CONCURRENT_SEND)) {
                push(System.nanoTime(), true); // only callbacks may send
            }
            return Delivery.CONSUMED;
        }

        @Override
        public @Nullable CloseReason closeReason() {
            final CloseReason reason = super.closeReason();
            return reason == null ? null : translate(reason);
        }

        @Override
        public void onClosed(final Connection connection, final CloseReason reason) {
            memory.close();
            super.onClosed(connection, translate(reason));
        }

        private CloseReason translate(final CloseReason reason) {
            return isRefused && reason == CloseReason.LOCAL ? CloseReason.PROTOCOL_ERROR : reason;
        }

        private boolean hasRoom() {
            return isPolled ? room > 0 : driving() == Driving.OWN || node.room > 0;
        }

        private void take() {
            if (isPolled) {
                room--;
            } else if (driving() == Driving.CALLER) {
                node.room--;
            }
        }
    }
}
