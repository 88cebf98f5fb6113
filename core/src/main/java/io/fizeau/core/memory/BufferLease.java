package io.fizeau.core.memory;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The {@link MemoryBudget} reservation of one resizable connection buffer. An idle buffer can be cached as the lease's
 * spare. The spare is reused without allocation, unless it has been evicted to make room for another connection.
 *
 * <p>Only the buffer's owner thread calls {@link #acquire}, {@link #release} and {@link #cacheSpare}. Any thread may call
 * {@link #close()}.
 */
public final class BufferLease {
    /** Buffers up to this size are not counted, because every connection has a few. */
    public static final int UNCOUNTED_BYTES = 4 << 10;

    /** An idle buffer up to this size is retained for the next message, unless memory is scarce. */
    private static final int MAX_RETAINED_BYTES = 64 << 10;

    private static final long CLOSED = -1;

    private final MemoryBudget budget;
    private final boolean isDirect;
    private final AtomicLong countedBytes = new AtomicLong(); // bytes in use, or CLOSED
    private final AtomicReference<@Nullable ByteBuffer> spare = new AtomicReference<>();
    private boolean isRegistered; // owner thread only: whether the budget tracks this lease

    /**
     * Creates an empty lease.
     *
     * @param isDirect whether the buffers are allocated off-heap.
     */
    public BufferLease(final MemoryBudget budget, final boolean isDirect) {
        this.budget = budget;
        this.isDirect = isDirect;
    }

    /**
     * Returns an empty buffer with at least the given capacity.
     *
     * @throws MemoryBudgetExceededException if the budget is exhausted or the lease is closed.
     */
    public ByteBuffer acquire(final int capacityBytes) {
        if (capacityBytes <= UNCOUNTED_BYTES) {
            return allocate(isDirect, capacityBytes);
        }
        final ByteBuffer cached = spare.getAndSet(null);
        if (cached != null) {
            if (cached.capacity() >= capacityBytes) {
                markInUse(cached.capacity());
                return cached.clear();
            }
            budget.release(costBytes(cached.capacity()));
        }
        if (!isRegistered) {
            isRegistered = true;
            budget.register(this);
        }
        final long bytes = costBytes(capacityBytes);
        if (!budget.reserve(bytes)) {
            if (countedBytes.get() == CLOSED) {
                budget.unregister(this);
            }
            throw budget.exceeded(bytes);
        }
        markInUse(capacityBytes);
        try {
            return allocate(isDirect, capacityBytes);
        } catch (final OutOfMemoryError e) {
            releaseCapacity(capacityBytes);
            throw e;
        }
    }

    /** Releases a buffer that was acquired from this lease. The buffer must not be used afterwards. */
    public void release(final ByteBuffer buffer) {
        releaseCapacity(buffer.capacity());
    }

    /** Returns whether an idle buffer of this size should become the spare, because it is large or memory is scarce. */
    public boolean shouldReleaseWhenIdle(final int capacityBytes) {
        return capacityBytes > UNCOUNTED_BYTES && (capacityBytes > MAX_RETAINED_BYTES || budget.isScarce());
    }

    /** Caches a buffer from this lease as the spare. The caller must not use it unless it is acquired again. */
    public void cacheSpare(final ByteBuffer buffer) {
        final long bytes = costBytes(buffer.capacity());
        if (!tryAddCounted(-bytes)) {
            return; // close has already released it
        }
        final ByteBuffer previous = spare.getAndSet(buffer);
        if (previous != null) {
            budget.release(costBytes(previous.capacity()));
        }
        if (countedBytes.get() == CLOSED) {
            evictSpare();
        }
    }

    /** Releases all memory that this lease has reserved. Idempotent. */
    public void close() {
        final long bytes = countedBytes.getAndSet(CLOSED);
        if (bytes > 0) {
            budget.release(bytes);
        }
        evictSpare();
        budget.unregister(this);
    }

    /** Evicts the spare to make room for other connections. Thread-safe. */
    void evictSpare() {
        final ByteBuffer evicted = spare.getAndSet(null);
        if (evicted != null) {
            budget.release(costBytes(evicted.capacity()));
        }
    }

    /** Counts already reserved memory as in use. */
    private void markInUse(final int capacityBytes) {
        final long bytes = costBytes(capacityBytes);
        if (!tryAddCounted(bytes)) {
            budget.release(bytes);
            budget.unregister(this); // it may have been registered after close
            throw budget.exceeded(bytes);
        }
    }

    private void releaseCapacity(final int capacityBytes) {
        final long bytes = costBytes(capacityBytes);
        if (bytes > 0 && tryAddCounted(-bytes)) {
            budget.release(bytes);
        }
    }

    /** Adds to the bytes in use, or returns false if the lease is closed. */
    private boolean tryAddCounted(final long bytes) {
        long current;
        do {
            current = countedBytes.get();
            if (current == CLOSED) {
                return false;
            }
        } while (!countedBytes.compareAndSet(current, current + bytes));
        return true;
    }

    private long costBytes(final int capacityBytes) {
        if (capacityBytes <= UNCOUNTED_BYTES) {
            return 0;
        }
        return isDirect ? capacityBytes : MemoryBudget.arrayBytes(capacityBytes);
    }

    /** Allocates a buffer that no budget counts. */
    public static ByteBuffer allocate(final boolean isDirect, final int capacityBytes) {
        // An empty direct buffer would still cost native memory and a cleaner.
        return isDirect && capacityBytes > 0
                ? ByteBuffer.allocateDirect(capacityBytes)
                : ByteBuffer.allocate(capacityBytes);
    }
}
