package io.fizeau.bench.fork.load;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A wait-free ring with the intended send time, send start and send end of recent messages. The sending thread
 * writes, and the delivering threads read. As with a seqlock, a reader validates afterwards that the slot was not
 * overwritten.
 */
final class SendTimestampRing {
    /** The send end of a message whose send has not returned yet. */
    static final long PENDING = Long.MIN_VALUE;

    private static final VarHandle TIMESTAMPS = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle NEXT = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "next", VarHandle.class, SendTimestampRing.class, long.class);
    private static final int LONGS_PER_SLOT = 4;
    private static final int INTENDED_OFFSET = 0;
    private static final int SEND_START_OFFSET = 1;
    private static final int SEND_END_OFFSET = 2;

    private final long[] timestamps;
    private final int capacity;
    private final int mask;

    /** The sequence after the last started send. */
    @SuppressWarnings("unused") // written through NEXT by the sending thread
    private long next;

    /**
     * Creates a ring.
     *
     * @param capacity the number of messages, a power of two.
     */
    SendTimestampRing(final int capacity) {
        this.capacity = capacity;
        this.mask = capacity - 1;
        this.timestamps = new long[LONGS_PER_SLOT * capacity];
    }

    /** Clears the ring. Call it only between phases. */
    void clear() {
        NEXT.setRelease(this, 0L);
    }

    /** Records the start of a send. Called by the sending thread before the offer. */
    void onSendStart(final long sequence, final long intendedNs, final long sendStartNs) {
        final int slot = LONGS_PER_SLOT * ((int) sequence & mask);
        // Advance first, so that a reader of the slot's previous message detects the overwrite.
        NEXT.setRelease(this, sequence + 1);
        VarHandle.storeStoreFence();
        TIMESTAMPS.setRelease(timestamps, slot + INTENDED_OFFSET, intendedNs);
        TIMESTAMPS.setRelease(timestamps, slot + SEND_START_OFFSET, sendStartNs);
        TIMESTAMPS.setRelease(timestamps, slot + SEND_END_OFFSET, PENDING);
    }

    /** Records the end of a send. Called by the sending thread after the message was accepted. */
    void onSendEnd(final long sequence, final long sendEndNs) {
        TIMESTAMPS.setRelease(timestamps, LONGS_PER_SLOT * ((int) sequence & mask) + SEND_END_OFFSET, sendEndNs);
    }

    /** Returns the sequence after the last started send. Thread-safe. */
    long next() {
        return (long) NEXT.getAcquire(this);
    }

    /** Returns the intended send time. Valid only if {@link #isValid} returns true afterwards. */
    long intendedNs(final long sequence) {
        return read(sequence, INTENDED_OFFSET);
    }

    /** Returns the send start time. Valid only if {@link #isValid} returns true afterwards. */
    long sendStartNs(final long sequence) {
        return read(sequence, SEND_START_OFFSET);
    }

    /** Returns the send end time, or {@link #PENDING}. Valid only if {@link #isValid} returns true afterwards. */
    long sendEndNs(final long sequence) {
        return read(sequence, SEND_END_OFFSET);
    }

    /**
     * Returns whether the preceding reads for a message are valid. A slot is reused only after {@link #next()} has
     * advanced.
     */
    boolean isValid(final long sequence) {
        VarHandle.loadLoadFence();
        return next() - sequence <= capacity;
    }

    private long read(final long sequence, final int field) {
        return timestamps[LONGS_PER_SLOT * ((int) sequence & mask) + field];
    }
}
