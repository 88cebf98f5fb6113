package io.fizeau.bench.fork.load;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A preallocated log of delivery timestamps in arrival order. Deliveries beyond the capacity are only counted. One
 * thread records; any thread may read.
 */
public final class DeliveryLog {
    private final long[] timesNs;
    private final AtomicInteger size = new AtomicInteger();
    private long overflowCount; // written by the recording thread

    /** Creates a log for the given number of deliveries. */
    public DeliveryLog(final int capacity) {
        this.timesNs = new long[capacity];
    }

    /** Clears the log. Must not run concurrently with {@link #record}. */
    public void clear() {
        size.set(0);
        overflowCount = 0;
    }

    /** Returns the number of deliveries that did not fit. */
    public long overflowCount() {
        return overflowCount;
    }

    /** Returns a copy of the timestamps in ascending order. */
    public long[] timesNs() {
        return Arrays.copyOf(timesNs, size.get());
    }

    /** Records a delivery. Does not allocate. */
    public void record(final long nowNs) {
        final int index = size.getPlain();
        if (index == timesNs.length) {
            overflowCount++;
        } else {
            timesNs[index] = nowNs;
            size.setRelease(index + 1);
        }
    }
}
