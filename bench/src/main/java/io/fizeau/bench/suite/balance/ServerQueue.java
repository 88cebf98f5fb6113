package io.fizeau.bench.suite.balance;

import java.util.Arrays;

/**
 * A server that works on one request after the other, in the order of their arrival, and uses no processor for it: each ends at the later one
 * of its arrival and the end of the one before, plus its service time. So the queue is exact, however late somebody looks at it.
 *
 * <p>Used by one thread. It allocates only while it grows.
 */
final class ServerQueue {
    /** What happens to requests. */
    interface Events {
        /** A server has begun with a tied request. */
        void onBegun(long copy);

        /** A request is done, since a time that has passed. */
        void onDone(long copy, long doneNs);
    }

    private static final long NONE = -1;
    private static final int FIRST_ROOM = 64;

    private final Events events;
    private long[] copies = new long[FIRST_ROOM]; // a tied one has the sign bit set
    private long[] servicesNs = new long[FIRST_ROOM];
    private long[] arrivalsNs = new long[FIRST_ROOM];
    private int head;
    private int tail;
    private boolean isBusy; // with the head
    private long doneNs; // of the head, or of the last one

    ServerQueue(final Events events) {
        this.events = events;
    }

    void add(final long copy, final boolean isTied, final long serviceNs, final long nowNs) {
        advance(nowNs);
        final int mask = copies.length - 1;
        copies[tail & mask] = isTied ? copy | Long.MIN_VALUE : copy;
        servicesNs[tail & mask] = serviceNs;
        arrivalsNs[tail & mask] = nowNs;
        tail++;
        if (tail - head == copies.length) {
            grow();
        }
        advance(nowNs);
    }

    /** Ends a request that has not begun. Otherwise, nothing happens. {@return whether it was ended} */
    boolean cancel(final long copy) {
        for (int i = isBusy ? head + 1 : head; i != tail; i++) {
            if ((copies[i & copies.length - 1] & Long.MAX_VALUE) == copy) {
                copies[i & copies.length - 1] = NONE;
                return true;
            }
        }
        return false;
    }

    /** Begins and ends what is due. */
    void advance(final long nowNs) {
        final int mask = copies.length - 1;
        while (head != tail) {
            final int at = head & mask;
            if (!isBusy) {
                if (copies[at] == NONE) {
                    head++;
                    continue;
                }
                doneNs = Math.max(doneNs, arrivalsNs[at]) + servicesNs[at];
                isBusy = true;
                if (copies[at] < 0) {
                    events.onBegun(copies[at] & Long.MAX_VALUE);
                }
            }
            if (doneNs > nowNs) {
                return;
            }
            isBusy = false;
            head++;
            events.onDone(copies[at] & Long.MAX_VALUE, doneNs);
        }
    }

    /** Forgets all requests. */
    void clear() {
        head = tail;
        isBusy = false;
    }

    private void grow() {
        final int length = copies.length;
        copies = doubled(copies, length);
        servicesNs = doubled(servicesNs, length);
        arrivalsNs = doubled(arrivalsNs, length);
    }

    /** Where an index lies in the larger array is either its old place or the same in the second half. */
    private static long[] doubled(final long[] values, final int length) {
        final long[] larger = Arrays.copyOf(values, 2 * length);
        System.arraycopy(values, 0, larger, length, length);
        return larger;
    }
}
