package io.fizeau.bench.common.latency;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The slowest messages of a phase with their intended send times, for correlation with host events. Recording does not
 * allocate. Not thread-safe.
 */
public final class SlowestMessages {
    /** The number of messages retained. */
    public static final int CAPACITY = 100;

    // A min-heap by latency, so the root is evicted first.
    private final long[] latencyNs = new long[CAPACITY];
    private final long[] intendedSendNs = new long[CAPACITY];
    private int size;

    /**
     * Retains a message if it is among the slowest. The common case costs one comparison.
     *
     * @param messageIntendedSendNs the intended send time on the recording clock.
     */
    public void record(final long messageLatencyNs, final long messageIntendedSendNs) {
        if (size == CAPACITY && messageLatencyNs <= latencyNs[0]) {
            return;
        }
        insert(messageLatencyNs, messageIntendedSendNs);
    }

    /** Removes and returns the retained messages, slowest first. */
    public List<SlowMessage> drain() {
        final List<SlowMessage> slowest = new ArrayList<>(size);
        for (int i = 0; i < size; i++) {
            slowest.add(new SlowMessage(latencyNs[i], intendedSendNs[i]));
        }
        size = 0;
        slowest.sort(Comparator.comparingLong(SlowMessage::latencyNs).reversed());
        return slowest;
    }

    /** Discards the retained messages without allocating. */
    public void reset() {
        size = 0;
    }

    private void insert(final long messageLatencyNs, final long messageIntendedSendNs) {
        if (size < CAPACITY) {
            siftUp(size++, messageLatencyNs, messageIntendedSendNs);
        } else {
            siftDown(messageLatencyNs, messageIntendedSendNs);
        }
    }

    private void siftUp(final int startIndex, final long latency, final long intendedNs) {
        int index = startIndex;
        while (index > 0) {
            final int parent = (index - 1) >>> 1;
            if (latencyNs[parent] <= latency) {
                break;
            }
            move(parent, index);
            index = parent;
        }
        put(index, latency, intendedNs);
    }

    private void siftDown(final long latency, final long intendedNs) {
        int index = 0;
        while (true) {
            int child = 2 * index + 1;
            if (child >= size) {
                break;
            }
            if (child + 1 < size && latencyNs[child + 1] < latencyNs[child]) {
                child++;
            }
            if (latencyNs[child] >= latency) {
                break;
            }
            move(child, index);
            index = child;
        }
        put(index, latency, intendedNs);
    }

    private void move(final int sourceIndex, final int targetIndex) {
        put(targetIndex, latencyNs[sourceIndex], intendedSendNs[sourceIndex]);
    }

    private void put(final int index, final long latency, final long intendedNs) {
        latencyNs[index] = latency;
        intendedSendNs[index] = intendedNs;
    }
}
