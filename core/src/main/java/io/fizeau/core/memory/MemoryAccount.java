package io.fizeau.core.memory;

import org.agrona.BitUtil;

/**
 * The memory that a connection holds until it closes, counted in the {@link MemoryBudget}. Off-heap memory includes
 * direct buffers and the allocations of native libraries.
 *
 * <p>A small account may use the budget's headroom, so peers with large messages cannot lock out the others. New
 * connections get only half of the headroom, so a connection flood leaves memory for established connections.
 *
 * <p>Thread-safe; never waits for memory. A closed account counts nothing and rejects nothing, because another thread
 * may still be processing the last message.
 */
public final class MemoryAccount implements AutoCloseable {
    private static final int SMALL_HEAP_BYTES = 128 << 10;
    private static final int SMALL_OFF_HEAP_BYTES = 512 << 10;

    private final MemoryBudget heap;
    private final MemoryBudget offHeap;
    private long heldHeapBytes; // guarded by this, as are the next two
    private long heldOffHeapBytes;
    private boolean isClosed;

    /** Creates an empty account in the budget of this process. The creator must close it. */
    public MemoryAccount() {
        this(MemoryBudget.ofProcess(false), MemoryBudget.ofProcess(true));
    }

    MemoryAccount(final MemoryBudget heap, final MemoryBudget offHeap) {
        this.heap = heap;
        this.offHeap = offHeap;
    }

    /**
     * Reserves the fixed state of a new connection. A transport calls this when it accepts a peer.
     *
     * @throws MemoryBudgetExceededException if the peer must be rejected; the call then reserves nothing.
     */
    public synchronized void admit(final long heapBytes, final long offHeapBytes) {
        reserveBoth(heapBytes, heap.headroomBytes() / 2, offHeapBytes, offHeap.headroomBytes() / 2);
    }

    /**
     * Counts the small, fixed state that a layer adds to an admitted connection. Never fails: if the budget is
     * overdrawn, the transport rejects the next peer.
     */
    public synchronized void charge(final int heapBytes) {
        if (!isClosed) {
            heap.charge(heapBytes);
            heldHeapBytes += heapBytes;
        }
    }

    /**
     * Reserves additional memory that the caller is about to allocate.
     *
     * @throws MemoryBudgetExceededException if the budget is exhausted; the call then reserves nothing.
     */
    public synchronized void reserve(final long heapBytes, final long offHeapBytes) {
        reserveBoth(
                heapBytes,
                heldHeapBytes + heapBytes <= SMALL_HEAP_BYTES ? heap.headroomBytes() : 0,
                offHeapBytes,
                heldOffHeapBytes + offHeapBytes <= SMALL_OFF_HEAP_BYTES ? offHeap.headroomBytes() : 0);
    }

    /**
     * Returns the array if it is long enough, without locking or allocating. Otherwise returns a replacement whose
     * length is a power of two. The content is not copied.
     *
     * @param array an empty array, or one from this account.
     * @param minBytes the required length, at most 1 GiB.
     * @throws MemoryBudgetExceededException if the budget is exhausted; the old array stays counted.
     */
    public byte[] ensureCapacity(final byte[] array, final int minBytes) {
        return array.length >= minBytes ? array : replace(array, BitUtil.findNextPositivePowerOfTwo(minBytes));
    }

    /**
     * Allocates a longer array in place of one that the caller discards. The content is not copied.
     *
     * @param array an empty array, or one from this account.
     * @param lengthBytes the exact new length, at least the old one.
     * @throws MemoryBudgetExceededException if the budget is exhausted; the old array stays counted.
     */
    public byte[] replace(final byte[] array, final int lengthBytes) {
        reserve(MemoryBudget.arrayBytes(lengthBytes) - MemoryBudget.arrayBytes(array.length), 0);
        return new byte[lengthBytes];
    }

    private void reserveBoth(
            final long heapBytes,
            final long heapHeadroomBytes,
            final long offHeapBytes,
            final long offHeapHeadroomBytes) {
        if (isClosed) {
            return;
        }
        if (heapBytes > 0 && !heap.reserve(heapBytes, heapHeadroomBytes)) {
            throw heap.exceeded(heapBytes);
        }
        if (offHeapBytes > 0 && !offHeap.reserve(offHeapBytes, offHeapHeadroomBytes)) {
            heap.release(heapBytes);
            throw offHeap.exceeded(offHeapBytes);
        }
        heldHeapBytes += heapBytes;
        heldOffHeapBytes += offHeapBytes;
    }

    /** Releases all reservations. Idempotent. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            heap.release(heldHeapBytes);
            offHeap.release(heldOffHeapBytes);
        }
    }
}
