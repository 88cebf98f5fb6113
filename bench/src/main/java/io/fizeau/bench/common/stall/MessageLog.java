package io.fizeau.bench.common.stall;

/**
 * The intended send time and the latency of each message of an iteration, in send order. Recording does not allocate.
 * A log without capacity ignores all calls; otherwise it is not thread-safe.
 */
public final class MessageLog {
    /** Limits the log to 32 MiB. Iterations with more messages are not corrected. */
    public static final int MAX_MESSAGES = 1 << 21;

    private static final long LOST = -1;

    private long[] entries = {};
    private int size;
    private boolean hasOverflowed;

    /** Clears the log and allocates space for a number of messages, up to {@link #MAX_MESSAGES}. */
    public void reserve(final long messageCount) {
        entries = new long[2 * (int) Math.min(MAX_MESSAGES, messageCount)];
        clear();
    }

    /** Removes all messages. */
    public void clear() {
        size = 0;
        hasOverflowed = false;
    }

    /** Appends a message, which counts as lost until {@link #onResponse}. Returns its index, from 0. */
    public int onSend(final long intendedNs) {
        if (2 * size == entries.length) {
            hasOverflowed = true;
            return size;
        }
        entries[2 * size] = intendedNs;
        entries[2 * size + 1] = LOST;
        return size++;
    }

    /** Records the {@link System#nanoTime()} at which the response to a message arrived. */
    public void onResponse(final long index, final long nowNs) {
        if (index < size) {
            entries[2 * (int) index + 1] = nowNs - entries[2 * (int) index];
        }
    }

    /** Returns whether the log had space for all messages. */
    public boolean isComplete() {
        return !hasOverflowed;
    }

    /** Removes the messages that were appended since {@link #size()} returned the given value. */
    public void truncate(final int earlierSize) {
        size = earlierSize;
    }

    /** Returns the number of messages. */
    public int size() {
        return size;
    }

    long intendedNs(final int index) {
        return entries[2 * index];
    }

    boolean isLost(final int index) {
        return latencyNs(index) == LOST;
    }

    long latencyNs(final int index) {
        return entries[2 * index + 1];
    }
}
