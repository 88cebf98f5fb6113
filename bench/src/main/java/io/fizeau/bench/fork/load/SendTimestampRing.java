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

    private static final VarHandle TIMES = MethodHandles.arrayElementVarHandle(long[].class);
    private static final VarHandle NEXT = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "next", VarHandle.class, SendTimestampRing.class, long.class);
    private static final int FIELDS = 4;
    private static final int INTENDED = 0;
    private static final int SEND_START = 1;
    private static final int SEND_END = 2;

    private final long[] times;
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
        this.times = new long[FIELDS * capacity];
    }

    /** Clears the ring. Call it only between phases. */
    void clear() {
        NEXT.setRelease(this, 0L);
    }

    /** Records the start of a send. Called by the sending thread before the offer. */
    void onSendStart(final long sequence, final long intendedNs, final long sendStartNs) {
        final int slot = FIELDS * ((int) sequence & mask);
        // Advance first, so that a reader of the slot's previous message detects the overwrite.
        NEXT.setRelease(this, sequence + 1);
        VarHandle.storeStoreFence();
        TIMES.setRelease(times, slot + INTENDED, intendedNs);
        TIMES.setRelease(times, slot + SEND_START, sendStartNs);
        TIMES.setRelease(times, slot + SEND_END, PENDING);
    }

    /** Records the end of a send. Called by the sending thread after the message was accepted. */
    void onSendEnd(final long sequence, final long sendEndNs) {
        TIMES.setRelease(times, FIELDS * ((int) sequence & mask) + SEND_END, sendEndNs);
    }

    /** Returns the sequence after the last started send. Thread-safe. */
    long next() {
        return (long) NEXT.getAcquire(this);
    }

    /** Returns the intended send time. Valid only if {@link #isValid} returns true afterwards. */
    long intendedNs(final long sequence) {
        return read(sequence, INTENDED);
    }

    /** Returns the send start time. Valid only if {@link #isValid} returns true afterwards. */
    long sendStartNs(final long sequence) {
        return read(sequence, SEND_START);
    }

    /** Returns the send end time, or {@link #PENDING}. Valid only if {@link #isValid} returns true afterwards. */
    long sendEndNs(final long sequence) {
        return read(sequence, SEND_END);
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
        return times[FIELDS * ((int) sequence & mask) + field];
    }
}
