package io.fizeau.transports.framing;

import io.fizeau.core.memory.BufferLease;
import io.fizeau.core.memory.MemoryBudget;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Memory that grows, and may count in a {@link MemoryBudget}. Not thread-safe, but for {@link #close()}. */
abstract class GrowingMemory {
    final UnsafeBuffer view = new UnsafeBuffer(0, 0);
    final boolean isDirect;
    ByteBuffer bytes;
    int capacity;
    private ByteBuffer little; // what it has while it rests: not counted in a budget
    private @Nullable BufferLease lease; // written once, before anybody else knows the memory

    GrowingMemory(final boolean isDirect, final int capacityBytes) {
        this.isDirect = isDirect;
        this.little = BufferLease.allocate(isDirect, capacityBytes);
        this.bytes = little;
        this.capacity = capacityBytes;
        view.wrap(bytes);
    }

    /** Counts what it grows by in a budget of this process. It then has to be closed. */
    final void count() {
        lease = new BufferLease(MemoryBudget.ofProcess(isDirect), isDirect);
    }

    /** Gives back what a budget has counted. Its connection has ended. By any thread. */
    public void close() {
        final BufferLease held = lease;
        if (held != null) {
            held.close();
        }
    }

    final ByteBuffer allocate(final int capacityBytes) {
        return lease == null ? BufferLease.allocate(isDirect, capacityBytes) : lease.take(capacityBytes);
    }

    /** Uses other memory from now on, and gives back what it had before, or keeps it as the little one. */
    final void replace(final ByteBuffer newBytes) {
        final ByteBuffer old = bytes;
        use(newBytes);
        if (lease == null || old.capacity() <= little.capacity()) {
            return;
        }
        if (old.capacity() > BufferLease.UNCOUNTED_BYTES) {
            lease.giveBack(old);
        } else {
            little = old;
        }
    }

    /** Forgets all memory, also the little one. */
    final void drop() {
        replace(allocate(0));
        little = bytes;
    }

    /** Lets others have the memory, which holds nothing now, if it has grown much or memory is scarce. */
    final void spare() {
        final BufferLease held = lease;
        if (capacity > BufferLease.UNCOUNTED_BYTES
                && capacity > little.capacity()
                && held != null
                && held.isWorthSparing(capacity)) {
            final ByteBuffer grown = bytes;
            use(little);
            held.keepSpare(grown);
        }
    }

    private void use(final ByteBuffer newBytes) {
        bytes = newBytes;
        capacity = newBytes.capacity();
        view.wrap(newBytes);
    }
}
