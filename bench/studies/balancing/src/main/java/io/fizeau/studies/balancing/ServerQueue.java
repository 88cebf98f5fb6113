package io.fizeau.studies.balancing;

import java.util.Arrays;

/**
 * A simulated single-server FIFO queue that uses no CPU for service. A request completes at max(arrival, previous
 * completion) + service time, so the result is exact however late the queue is polled.
 *
 * <p>Not thread-safe. Allocates only when it grows.
 */
final class ServerQueue {

    private static final long CANCELLED = -1;
    private static final int INITIAL_CAPACITY = 64;

    private final ServerQueueListener listener;
    private long[] attemptIds = new long[INITIAL_CAPACITY]; // the sign bit marks tied requests
    private long[] serviceTimesNs = new long[INITIAL_CAPACITY];
    private long[] arrivalTimesNs = new long[INITIAL_CAPACITY];
    private int head;
    private int tail;
    private boolean isBusy; // serving the head
    private long completionNs; // the completion time of the head if busy, otherwise of the previous request

    ServerQueue(final ServerQueueListener listener) {
        this.listener = listener;
    }

    void add(final long attemptId, final boolean isTied, final long serviceNs, final long nowNs) {
        advance(nowNs);
        final int mask = attemptIds.length - 1;
        attemptIds[tail & mask] = isTied ? attemptId | Long.MIN_VALUE : attemptId;
        serviceTimesNs[tail & mask] = serviceNs;
        arrivalTimesNs[tail & mask] = nowNs;
        tail++;
        if (tail - head == attemptIds.length) {
            grow();
        }
        advance(nowNs);
    }

    /** Cancels a request unless it has started. Returns whether it was cancelled. */
    boolean cancel(final long attemptId) {
        for (int i = isBusy ? head + 1 : head; i != tail; i++) {
            if ((attemptIds[i & attemptIds.length - 1] & Long.MAX_VALUE) == attemptId) {
                attemptIds[i & attemptIds.length - 1] = CANCELLED;
                return true;
            }
        }
        return false;
    }

    /** Starts and completes requests up to the given time. */
    void advance(final long nowNs) {
        final int mask = attemptIds.length - 1;
        while (head != tail) {
            final int slot = head & mask;
            if (!isBusy) {
                if (attemptIds[slot] == CANCELLED) {
                    head++;
                    continue;
                }
                completionNs = Math.max(completionNs, arrivalTimesNs[slot]) + serviceTimesNs[slot];
                isBusy = true;
                if (attemptIds[slot] < 0) {
                    listener.onStarted(attemptIds[slot] & Long.MAX_VALUE);
                }
            }
            if (completionNs > nowNs) {
                return;
            }
            isBusy = false;
            head++;
            listener.onCompleted(attemptIds[slot] & Long.MAX_VALUE, completionNs);
        }
    }

    /** Discards all requests. */
    void clear() {
        head = tail;
        isBusy = false;
    }

    private void grow() {
        final int length = attemptIds.length;
        attemptIds = copyWithDoubleLength(attemptIds, length);
        serviceTimesNs = copyWithDoubleLength(serviceTimesNs, length);
        arrivalTimesNs = copyWithDoubleLength(arrivalTimesNs, length);
    }

    /**
     * Copies the values into both halves, because an index maps either to its old slot or to that slot plus the old
     * length.
     */
    private static long[] copyWithDoubleLength(final long[] values, final int length) {
        final long[] copy = Arrays.copyOf(values, 2 * length);
        System.arraycopy(values, 0, copy, length, length);
        return copy;
    }
}
