package io.fizeau.studies.scale.fanout;

import java.util.Arrays;
import org.agrona.BitUtil;

/**
 * A ring that records which subscribers have received each recent message. A message is evicted, and never completes,
 * if its subscribers are more than the ring's capacity apart. Does not allocate. Not thread-safe.
 */
final class PendingCopies {
    private static final int MIN_CAPACITY = 1 << 10;
    private static final int MAX_BITSET_WORDS = 1 << 19;

    private final int subscribers;
    private final int wordsPerSlot;
    private final long[] sequences;
    private final int[] copyCounts;
    private final long[] lastArrivalsNs;
    private final long[] receivedBits;

    /** Creates a ring for about {@code messages} messages; it takes at most about 20 MB. */
    PendingCopies(final int subscribers, final long messages) {
        this.subscribers = subscribers;
        this.wordsPerSlot = (subscribers + Long.SIZE - 1) / Long.SIZE;
        final int capacity = BitUtil.findNextPositivePowerOfTwo(
                (int) Math.max(MIN_CAPACITY, Math.min(MAX_BITSET_WORDS / wordsPerSlot, messages)));
        this.sequences = new long[capacity];
        this.copyCounts = new int[capacity];
        this.lastArrivalsNs = new long[capacity];
        this.receivedBits = new long[capacity * wordsPerSlot];
        clear();
    }

    void clear() {
        Arrays.fill(sequences, -1);
    }

    /**
     * Adds a copy.
     *
     * @param subscriber the subscriber's index, from 0.
     * @return false if the subscriber is known to have the message already.
     */
    boolean add(final long sequence, final int subscriber, final long arrivalNs) {
        final int slot = slot(sequence);
        if (sequences[slot] > sequence) {
            return true;
        }
        if (sequences[slot] < sequence) {
            sequences[slot] = sequence;
            copyCounts[slot] = 0;
            lastArrivalsNs[slot] = arrivalNs;
            Arrays.fill(receivedBits, slot * wordsPerSlot, (slot + 1) * wordsPerSlot, 0);
        }
        final int word = slot * wordsPerSlot + subscriber / Long.SIZE;
        final long bit = 1L << (subscriber % Long.SIZE);
        if ((receivedBits[word] & bit) != 0) {
            return false;
        }
        receivedBits[word] |= bit;
        copyCounts[slot]++;
        // Delivering threads read the clock before they take turns here, so arrivals may be added out of order.
        if (arrivalNs - lastArrivalsNs[slot] > 0) {
            lastArrivalsNs[slot] = arrivalNs;
        }
        return true;
    }

    /** Returns whether every subscriber has the message. */
    boolean isComplete(final long sequence) {
        return sequences[slot(sequence)] == sequence && copyCounts[slot(sequence)] == subscribers;
    }

    /** Returns the arrival time of the last copy of a complete message. */
    long lastArrivalNs(final long sequence) {
        return lastArrivalsNs[slot(sequence)];
    }

    private int slot(final long sequence) {
        return (int) sequence & (sequences.length - 1);
    }
}
