package io.fizeau.core.memory;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What one buffer of a connection takes from a {@link MemoryBudget}. Memory that the buffer does not need at the moment becomes its
 * spare: it gets it back without an allocation, unless another connection needed room meanwhile.
 *
 * <p>{@link #take}, {@link #giveBack} and {@link #keepSpare} are called by the buffer's own thread, {@link #close()} by any.
 */
public final class BufferLease {
    /** Buffers up to this size are not counted: every connection has a few. */
    public static final int UNCOUNTED_BYTES = 4 << 10;

    /** Up to this size a buffer is kept for the next message, unless memory is scarce. */
    private static final int KEPT_BYTES = 64 << 10;

    private static final long CLOSED = -1;

    private final MemoryBudget budget;
    private final boolean isDirect;
    private final AtomicLong countedBytes = new AtomicLong(); // of what is in use; CLOSED after the end
    private final AtomicReference<@Nullable ByteBuffer> spare = new AtomicReference<>();
    private boolean isKnown; // by the buffer's thread: whether the budget knows this lease

    /**
     * Creates a lease that takes nothing yet.
     *
     * @param budget where from.
     * @param isDirect whether its memory is outside the heap.
     */
    public BufferLease(final MemoryBudget budget, final boolean isDirect) {
        this.budget = budget;
        this.isDirect = isDirect;
    }

    /**
     * Takes memory.
     *
     * @param capacityBytes at least how much.
     * @return an empty buffer, which may be longer.
     * @throws MemoryBudget.ExceededException if there is not enough left, or the lease is closed.
     */
    public ByteBuffer take(final int capacityBytes) {
        if (capacityBytes <= UNCOUNTED_BYTES) {
            return allocate(isDirect, capacityBytes);
        }
        final ByteBuffer kept = spare.getAndSet(null);
        if (kept != null) {
            if (kept.capacity() >= capacityBytes) {
                use(kept.capacity());
                return kept.clear();
            }
            budget.release(cost(kept.capacity()));
        }
        if (!isKnown) {
            isKnown = true;
            budget.add(this);
        }
        final long bytes = cost(capacityBytes);
        if (!budget.reserve(bytes)) {
            if (countedBytes.get() == CLOSED) {
                budget.remove(this);
            }
            throw budget.exceeded(bytes);
        }
        use(capacityBytes);
        try {
            return allocate(isDirect, capacityBytes);
        } catch (final OutOfMemoryError e) {
            release(capacityBytes);
            throw e;
        }
    }

    /**
     * Gives memory back that was taken here. Nobody may use it any more.
     *
     * @param buffer the memory.
     */
    public void giveBack(final ByteBuffer buffer) {
        release(buffer.capacity());
    }

    /**
     * Whether memory that holds nothing should become the spare.
     *
     * @param capacityBytes its size.
     * @return true if it is large, or memory is scarce.
     */
    public boolean isWorthSparing(final int capacityBytes) {
        return capacityBytes > UNCOUNTED_BYTES && (capacityBytes > KEPT_BYTES || budget.isScarce());
    }

    /**
     * Makes memory that was taken here the spare. The buffer may not use it until it takes it again.
     *
     * @param buffer the memory.
     */
    public void keepSpare(final ByteBuffer buffer) {
        final long bytes = cost(buffer.capacity());
        if (!count(-bytes)) {
            return; // the end has released it
        }
        final ByteBuffer before = spare.getAndSet(buffer);
        if (before != null) {
            budget.release(cost(before.capacity()));
        }
        if (countedBytes.get() == CLOSED) {
            dropSpare();
        }
    }

    /** Ends it: all that was taken counts as given back. Idempotent. */
    public void close() {
        final long bytes = countedBytes.getAndSet(CLOSED);
        if (bytes > 0) {
            budget.release(bytes);
        }
        dropSpare();
        budget.remove(this);
    }

    /** Gives up the spare, so that others find room. By any thread. */
    void dropSpare() {
        final ByteBuffer dropped = spare.getAndSet(null);
        if (dropped != null) {
            budget.release(cost(dropped.capacity()));
        }
    }

    /** Counts memory that is reserved. */
    private void use(final int capacityBytes) {
        final long bytes = cost(capacityBytes);
        if (!count(bytes)) {
            budget.release(bytes);
            budget.remove(this); // it may have been added after the end
            throw budget.exceeded(bytes);
        }
    }

    private void release(final int capacityBytes) {
        final long bytes = cost(capacityBytes);
        if (bytes > 0 && count(-bytes)) {
            budget.release(bytes);
        }
    }

    /** Adds to what is in use; false after the end. */
    private boolean count(final long bytes) {
        long seen;
        do {
            seen = countedBytes.get();
            if (seen == CLOSED) {
                return false;
            }
        } while (!countedBytes.compareAndSet(seen, seen + bytes));
        return true;
    }

    private long cost(final int capacityBytes) {
        if (capacityBytes <= UNCOUNTED_BYTES) {
            return 0;
        }
        return isDirect ? capacityBytes : MemoryBudget.arrayBytes(capacityBytes);
    }

    /** Allocates a buffer that no budget counts. */
    public static ByteBuffer allocate(final boolean isDirect, final int capacityBytes) {
        // Nothing is nothing: a direct buffer of no bytes would cost native memory and a cleaner.
        return isDirect && capacityBytes > 0
                ? ByteBuffer.allocateDirect(capacityBytes)
                : ByteBuffer.allocate(capacityBytes);
    }
}
