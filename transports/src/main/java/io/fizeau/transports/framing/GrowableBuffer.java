package io.fizeau.transports.framing;

import io.fizeau.core.memory.BufferLease;
import io.fizeau.core.memory.MemoryBudget;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** A growable buffer that can be charged to a {@link MemoryBudget}. Not thread-safe, except for {@link #close()}. */
abstract class GrowableBuffer {
    final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    final boolean isDirect;
    ByteBuffer bytes;
    int capacity;
    private ByteBuffer idleBuffer; // the small buffer used while idle; not charged to the budget
    private @Nullable BufferLease lease; // written once, before this buffer is published

    GrowableBuffer(final boolean isDirect, final int capacityBytes) {
        this.isDirect = isDirect;
        this.idleBuffer = BufferLease.allocate(isDirect, capacityBytes);
        this.bytes = idleBuffer;
        this.capacity = capacityBytes;
        view.wrap(bytes);
    }

    /** Charges growth to the process-wide memory budget. The buffer must then be closed. */
    final void enableBudget() {
        lease = new BufferLease(MemoryBudget.ofProcess(isDirect), isDirect);
    }

    /** Releases the budgeted memory after the connection has closed. May be called from any thread. */
    public void close() {
        final BufferLease currentLease = lease;
        if (currentLease != null) {
            currentLease.close();
        }
    }

    final ByteBuffer allocate(final int capacityBytes) {
        return lease == null ? BufferLease.allocate(isDirect, capacityBytes) : lease.acquire(capacityBytes);
    }

    /** Switches to a new buffer. The old one is released, or becomes the idle buffer if it is small. */
    final void replace(final ByteBuffer newBytes) {
        final ByteBuffer oldBuffer = bytes;
        wrap(newBytes);
        if (lease == null || oldBuffer.capacity() <= idleBuffer.capacity()) {
            return;
        }
        if (oldBuffer.capacity() > BufferLease.UNCOUNTED_BYTES) {
            lease.release(oldBuffer);
        } else {
            idleBuffer = oldBuffer;
        }
    }

    /** Discards all memory, including the idle buffer. */
    final void discardBuffers() {
        replace(allocate(0));
        idleBuffer = bytes;
    }

    /**
     * Switches back to the idle buffer and keeps the current one as a spare, if it is large or memory is scarce. The
     * buffer must be empty.
     */
    final void shrinkIfWorthwhile() {
        final BufferLease currentLease = lease;
        if (capacity > BufferLease.UNCOUNTED_BYTES
                && capacity > idleBuffer.capacity()
                && currentLease != null
                && currentLease.shouldReleaseWhenIdle(capacity)) {
            final ByteBuffer grownBuffer = bytes;
            wrap(idleBuffer);
            currentLease.cacheSpare(grownBuffer);
        }
    }

    private void wrap(final ByteBuffer newBytes) {
        bytes = newBytes;
        capacity = newBytes.capacity();
        view.wrap(newBytes);
    }
}
