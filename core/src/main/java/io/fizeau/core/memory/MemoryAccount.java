package io.fizeau.core.memory;

import org.agrona.BitUtil;

/**
 * The memory that a connection holds until it closes, counted in the {@link MemoryBudget}. Off-heap memory includes
 * direct buffers and the allocations of native libraries.
 *
 * <p>An account that holds little memory may exceed the budget's limit by a fixed headroom, so peers with large
 * messages cannot starve the other peers. New connections may use only half of the headroom, so a connection flood
 * leaves memory for established connections.
 *
 * <p>This class is thread-safe and never waits for memory. A closed account ignores reservations instead of rejecting
 * them, because another thread may still be processing the last message.
 */
public final class MemoryAccount implements AutoCloseable {
    private static final int SMALL_ACCOUNT_HEAP_BYTES = 128 << 10;
    private static final int SMALL_ACCOUNT_OFF_HEAP_BYTES = 512 << 10;

    private final MemoryBudget heapBudget;
    private final MemoryBudget offHeapBudget;
    private long heldHeapBytes; // guarded by this, as are the next two fields
    private long heldOffHeapBytes;
    private boolean isClosed;

    /** Creates an empty account in the budget of this process. The creator must close it. */
    public MemoryAccount() {
        this(MemoryBudget.ofProcess(false), MemoryBudget.ofProcess(true));
    }

    MemoryAccount(final MemoryBudget heapBudget, final MemoryBudget offHeapBudget) {
        this.heapBudget = heapBudget;
        this.offHeapBudget = offHeapBudget;
    }

    /**
     * Reserves memory for the fixed state of a new connection. A transport calls this method when it accepts a peer.
     *
     * @throws MemoryBudgetExceededException if the peer must be rejected; the call then reserves nothing.
     */
    public synchronized void admit(final long heapBytes, final long offHeapBytes) {
        reserveBoth(heapBytes, heapBudget.headroomBytes() / 2, offHeapBytes, offHeapBudget.headroomBytes() / 2);
    }

    /**
     * Counts the small, fixed state that a layer adds to an admitted connection. This method never fails: if it exceeds
     * the budget, the transport rejects the next peer.
     */
    public synchronized void charge(final int heapBytes) {
        if (!isClosed) {
            heapBudget.charge(heapBytes);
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
                heldHeapBytes + heapBytes <= SMALL_ACCOUNT_HEAP_BYTES ? heapBudget.headroomBytes() : 0,
                offHeapBytes,
                heldOffHeapBytes + offHeapBytes <= SMALL_ACCOUNT_OFF_HEAP_BYTES ? offHeapBudget.headroomBytes() : 0);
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
     * Allocates a longer array to replace an array that the caller discards. The content is not copied.
     *
     * @param array an empty array, or an array that this account allocated.
     * @param lengthBytes the exact length of the new array, at least the length of the old array.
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
        if (heapBytes > 0 && !heapBudget.reserve(heapBytes, heapHeadroomBytes)) {
            throw heapBudget.newExceededException(heapBytes);
        }
        if (offHeapBytes > 0 && !offHeapBudget.reserve(offHeapBytes, offHeapHeadroomBytes)) {
            heapBudget.release(heapBytes);
            throw offHeapBudget.newExceededException(offHeapBytes);
        }
        heldHeapBytes += heapBytes;
        heldOffHeapBytes += offHeapBytes;
    }

    /** Releases all reservations. Idempotent. */
    @Override
    public synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            heapBudget.release(heldHeapBytes);
            offHeapBudget.release(heldOffHeapBytes);
        }
    }
}
