package io.fizeau.bench.fork.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A preallocated log of delivery timestamps in arrival order. Deliveries beyond the capacity are only counted. One
 * thread records; any thread may read.
 */
public final class DeliveryLog {
    private final long[] intendedTimesNs;
    private final long[] timesNs;
    private final AtomicInteger size = new AtomicInteger();
    private long overflowCount; // written by the recording thread

    /** Creates a log for the given number of deliveries. */
    public DeliveryLog(final int capacity) {
        this.intendedTimesNs = new long[capacity];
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

    /** Returns the number of deliveries in the log. */
    public int size() {
        return size.get();
    }

    /** Returns the deliveries from an index on, in arrival order. */
    public List<MessageTimes> messages(final int fromIndex) {
        final List<MessageTimes> messages = new ArrayList<>();
        final int endIndex = size.get();
        for (int i = fromIndex; i < endIndex; i++) {
            messages.add(new MessageTimes(intendedTimesNs[i], timesNs[i]));
        }
        return messages;
    }

    /** Records a delivery. Does not allocate. */
    public void record(final long intendedNs, final long nowNs) {
        final int index = size.getPlain();
        if (index == timesNs.length) {
            overflowCount++;
        } else {
            intendedTimesNs[index] = intendedNs;
            timesNs[index] = nowNs;
            size.setRelease(index + 1);
        }
    }
}
