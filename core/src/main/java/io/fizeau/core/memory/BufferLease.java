package io.fizeau.core.memory;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The {@link MemoryBudget} reservation of one resizable connection buffer. An idle buffer can be cached in the lease,
 * and is then called the spare buffer. The spare buffer is reused without allocation, unless it has been evicted to
 * make room for another connection.
 *
 * <p>Only the buffer's owner thread calls {@link #acquire}, {@link #release} and {@link #cacheSpare}. Any thread may
 * call {@link #close()}.
 */
public final class BufferLease {
    /** Buffers up to this size are not counted in the memory budget, because every connection has a few of them. */
    public static final int UNCOUNTED_BYTES = 4 << 10;

    /** An idle buffer up to this size is retained for the next message, unless memory is scarce. */
    private static final int MAX_RETAINED_BYTES = 64 << 10;

    private static final long CLOSED = -1;

    private final MemoryBudget budget;
    private final boolean isDirect;
    private final AtomicLong countedBytes = new AtomicLong(); // bytes in use, or CLOSED
    private final AtomicReference<@Nullable ByteBuffer> spareBuffer = new AtomicReference<>();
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
        final ByteBuffer cachedBuffer = spareBuffer.getAndSet(null);
        if (cachedBuffer != null) {
            if (cachedBuffer.capacity() >= capacityBytes) {
                markInUse(cachedBuffer.capacity());
                return cachedBuffer.clear();
            }
            budget.release(costBytes(cachedBuffer.capacity()));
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
            throw budget.newExceededException(bytes);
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

    /**
     * Returns whether an idle buffer of this size should be passed to {@link #cacheSpare}, because the buffer is large
     * or memory is scarce.
     */
    public boolean shouldReleaseWhenIdle(final int capacityBytes) {
        return capacityBytes > UNCOUNTED_BYTES && (capacityBytes > MAX_RETAINED_BYTES || budget.isScarce());
    }

    /**
     * Caches a buffer from this lease as the spare buffer. The caller must not use the buffer until it is acquired
     * again.
     */
    public void cacheSpare(final ByteBuffer buffer) {
        final long bytes = costBytes(buffer.capacity());
        if (!tryAddCountedBytes(-bytes)) {
            return; // close() has already released the buffer's reservation
        }
        final ByteBuffer previousSpare = spareBuffer.getAndSet(buffer);
        if (previousSpare != null) {
            budget.release(costBytes(previousSpare.capacity()));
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

    /** Evicts the spare buffer to make room for other connections. Thread-safe. */
    void evictSpare() {
        final ByteBuffer evictedBuffer = spareBuffer.getAndSet(null);
        if (evictedBuffer != null) {
            budget.release(costBytes(evictedBuffer.capacity()));
        }
    }

    /** Counts already reserved memory as in use. */
    private void markInUse(final int capacityBytes) {
        final long bytes = costBytes(capacityBytes);
        if (!tryAddCountedBytes(bytes)) {
            budget.release(bytes);
            budget.unregister(this); // the lease may have been registered after close()
            throw budget.newExceededException(bytes);
        }
    }

    private void releaseCapacity(final int capacityBytes) {
        final long bytes = costBytes(capacityBytes);
        if (bytes > 0 && tryAddCountedBytes(-bytes)) {
            budget.release(bytes);
        }
    }

    /** Adds to the bytes in use, or returns false if the lease is closed. */
    private boolean tryAddCountedBytes(final long bytes) {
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

    /** Allocates a buffer that is not counted in any memory budget. */
    public static ByteBuffer allocate(final boolean isDirect, final int capacityBytes) {
        // An empty direct buffer would still cost native memory and a cleaner.
        return isDirect && capacityBytes > 0
                ? ByteBuffer.allocateDirect(capacityBytes)
                : ByteBuffer.allocate(capacityBytes);
    }
}
