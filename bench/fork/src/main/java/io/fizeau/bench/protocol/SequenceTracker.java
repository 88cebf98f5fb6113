package io.fizeau.bench.protocol;

/**
 * Classifies the messages of one connection by their ascending sequence numbers, in constant space. A copy of the
 * highest message is a duplicate, and any lower message is reordered. Does not allocate per message. Not thread-safe.
 */
public final class SequenceTracker {

    private long nextSequence; // the delivering thread writes all fields
    private long inOrderCount;
    private long duplicateCount;
    private long reorderedCount;

    /** Counts a message, and returns whether its sequence number is the highest so far. Hot path. */
    public boolean onMessage(final long sequence) {
        if (sequence >= nextSequence) {
            nextSequence = sequence + 1;
            inOrderCount++;
            return true;
        }
        if (sequence == nextSequence - 1) {
            duplicateCount++;
        } else {
            reorderedCount++;
        }
        return false;
    }

    /** Counts a message of an earlier phase, which the start of this phase has overtaken. */
    void onStale() {
        reorderedCount++;
    }

    /** Starts a phase at sequence number 0. */
    public void reset() {
        nextSequence = 0;
        inOrderCount = 0;
        duplicateCount = 0;
        reorderedCount = 0;
    }

    /** Returns the highest sequence number so far, plus 1. */
    public long nextSequence() {
        return nextSequence;
    }

    /** Returns the number of all arrivals, including duplicates. */
    public long arrivalCount() {
        return inOrderCount + duplicateCount + reorderedCount;
    }

    /** Returns the deviations, given the number of messages that should have arrived. */
    public DeliveryCounts counts(final long sentCount) {
        return DeliveryCounts.ofBalance(sentCount - inOrderCount - reorderedCount, duplicateCount, reorderedCount);
    }

    long inOrderCount() {
        return inOrderCount;
    }

    long duplicateCount() {
        return duplicateCount;
    }

    long reorderedCount() {
        return reorderedCount;
    }
}
