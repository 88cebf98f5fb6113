package io.fizeau.bench.protocol;

import io.fizeau.core.message.BenchmarkFrame;
import io.fizeau.core.transport.Connection;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.core.transport.Guarantees;
import io.fizeau.core.transport.SendStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Hands the requests of a server's connections to a {@link WorkerPool}, and their responses back. A request holds a copy of its
 * message until its response is sent. The copies are reused, and their limits are the pool's back pressure. Thread-safe.
 */
public final class HandOff {
    private static final long MAX_BYTES = 64 << 20;

    private final WorkerPool pool;
    private final boolean workersSend;
    private final boolean keepsOrder;
    private final Runnable wakeUp;

    /** Has each outbox at most once. Only those that workers have emptied meanwhile can be more than the requests. */
    private final Queue<Outbox> scheduled = new ManyToOneConcurrentArrayQueue<>(2 * WorkerPool.QUEUE_CAPACITY);

    // Guarded by this.
    private final Deque<Request> freeRequests = new ArrayDeque<>();
    private int usedCount;
    private long allocatedBytes;

    /** The work and the response of one connection's requests. */
    interface Session {
        /** Runs on a worker. */
        void serve(long sequence);

        /** Runs on one thread at a time. */
        SendStatus respond(DirectBuffer request, int offset, int length);
    }

    /**
     * Creates the hand-off of one node.
     *
     * @param workersSend true if a worker sends its response at once; false if only {@link #sendFinished} sends.
     * @param wakeUp makes the thread that calls {@link #sendFinished} do so soon; called by the workers.
     */
    public HandOff(
            final WorkerPool pool, final Guarantees guarantees, final boolean workersSend, final Runnable wakeUp) {
        this.pool = pool;
        this.workersSend = workersSend;
        // Such a protocol pairs each response with its request by their order, as HTTP/1.1 does.
        this.keepsOrder = guarantees.has(Guarantee.ORDERED) && !guarantees.has(Guarantee.DUPLEX);
        this.wakeUp = wakeUp;
    }

    WorkerPool pool() {
        return pool;
    }

    /** Sends the responses that wait for the caller, or that met back pressure, and returns their number. Called by one thread. */
    public int sendFinished() {
        int sentCount = 0;
        for (int i = scheduled.size(); i > 0 && scheduled.peek() != null; i--) {
            sentCount += scheduled.remove().sendScheduled();
        }
        return sentCount;
    }

    /** Returns whether {@link #sendFinished} has something to send. */
    public boolean hasUnsent() {
        return !scheduled.isEmpty();
    }

    private synchronized @Nullable Request acquire(final int length) {
        if (usedCount == WorkerPool.QUEUE_CAPACITY) {
            return null;
        }
        final Request request = freeRequests.isEmpty() ? new Request() : freeRequests.pop();
        final int growthBytes = length - request.message.capacity();
        if (growthBytes > 0) {
            while (allocatedBytes + growthBytes > MAX_BYTES && !freeRequests.isEmpty()) {
                allocatedBytes -= freeRequests.removeLast().message.capacity();
            }
            if (allocatedBytes + growthBytes > MAX_BYTES && usedCount > 0) {
                freeRequests.push(request);
                return null;
            }
            allocatedBytes += growthBytes;
            request.message.wrap(new byte[length]);
        }
        usedCount++;
        return request;
    }

    private synchronized void release(final Request request) {
        usedCount--;
        freeRequests.push(request);
    }

    /** The requests of one connection that have no response yet. Its monitor serializes the sends. */
    final class Outbox {
        private final Connection connection;
        private final Session session;
        private final AtomicInteger pendingCount = new AtomicInteger();

        // Guarded by this.
        private final Queue<Request> responses = new ArrayDeque<>();
        private final SequenceTracker sendOrder = new SequenceTracker();
        private boolean isScheduled;

        Outbox(final Connection connection, final Session session) {
            this.connection = connection;
            this.session = session;
        }

        /** Takes the message that is being delivered, and returns false if the pool has no room for it. */
        boolean offer(final DirectBuffer buffer, final int offset, final int length) {
            final Request request = acquire(length);
            if (request == null) {
                return false;
            }
            request.message.putBytes(0, buffer, offset, length);
            request.length = length;
            request.outbox = this;
            request.isFinished = false;
            request.resume = connection.deferResponse();
            pendingCount.incrementAndGet();
            if (keepsOrder) {
                synchronized (this) {
                    responses.add(request);
                }
            }
            request.submit();
            return true;
        }

        /** Returns whether every request has its response, so that the delivering thread may send. */
        boolean isEmpty() {
            return pendingCount.get() == 0;
        }

        /** Returns how many responses of the phase were sent after that of a later request. */
        synchronized long overtakenCount() {
            return sendOrder.reorderedCount();
        }

        synchronized void beginPhase() {
            sendOrder.reset();
        }

        private void onFinished(final Request request) {
            final boolean isNewlyScheduled;
            synchronized (this) {
                request.isFinished = true;
                if (!keepsOrder) {
                    responses.add(request);
                }
                if (workersSend) {
                    send();
                }
                isNewlyScheduled = schedule();
            }
            if (isNewlyScheduled) {
                wakeUp.run();
            }
        }

        private synchronized int sendScheduled() {
            isScheduled = false;
            final int sentCount = send();
            schedule();
            return sentCount;
        }

        private boolean schedule() {
            if (isScheduled || !hasResponse()) {
                return false;
            }
            isScheduled = true;
            return scheduled.add(this);
        }

        private boolean hasResponse() {
            return !responses.isEmpty() && responses.element().isFinished;
        }

        private int send() {
            int sentCount = 0;
            while (hasResponse()) {
                final Request request = responses.element();
                Objects.requireNonNull(request.resume).run();
                if (session.respond(request.message, 0, request.length) == SendStatus.BACK_PRESSURED) {
                    break;
                }
                sendOrder.onMessage(request.sequence());
                request.outbox = null;
                request.resume = null;
                release(responses.remove());
                pendingCount.decrementAndGet();
                sentCount++;
            }
            return sentCount;
        }
    }

    /** Its fields are written by the thread that owns it: the delivering thread, a worker, and then the sender. */
    private final class Request extends WorkerPool.Task {
        private final UnsafeBuffer message = new UnsafeBuffer(new byte[0]);
        private int length;
        private @Nullable Outbox outbox;
        private @Nullable Runnable resume;
        private boolean isFinished;

        Request() {
            pool.super();
        }

        long sequence() {
            return BenchmarkFrame.sequence(message, 0);
        }

        @Override
        void work() {
            final Outbox owner = Objects.requireNonNull(outbox);
            owner.session.serve(sequence());
            owner.onFinished(this);
        }
    }
}
