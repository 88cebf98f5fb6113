package io.fizeau.transports.tls.engine;

import io.fizeau.core.memory.BufferLease;
import io.fizeau.core.memory.MemoryBudget;
import java.nio.ByteBuffer;

/**
 * A lazily allocated buffer for leftover bytes of a TLS connection, charged to the process's memory budget. Not thread-safe, except for
 * {@link #close()}.
 */
final class TlsSpillBuffer {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);

    private final BufferLease lease = new BufferLease(MemoryBudget.ofProcess(false), false);
    private ByteBuffer bytes = EMPTY;

    boolean isEmpty() {
        return !bytes.hasRemaining();
    }

    /** Returns the buffered bytes. The caller consumes them by advancing the position. */
    ByteBuffer bytes() {
        return bytes;
    }

    /**
     * Copies the source's remaining bytes into this buffer, which must be empty. Never grows beyond the source's
     * capacity. Throws a {@link io.fizeau.core.memory.MemoryBudgetExceededException} if the budget is exhausted.
     */
    void store(final ByteBuffer source) {
        final int count = source.remaining();
        if (count == 0) {
            return;
        }
        if (bytes.capacity() < count) {
            final ByteBuffer largerBuffer =
                    lease.acquire(Math.min(Integer.highestOneBit(count) << 1, source.capacity()));
            lease.release(bytes);
            bytes = largerBuffer;
        }
        bytes.clear().put(source).flip();
    }

    /** Releases the memory if the buffer is empty and the budget is under pressure. */
    void releaseIfIdle() {
        if (isEmpty() && lease.shouldReleaseWhenIdle(bytes.capacity())) {
            final ByteBuffer spareBuffer = bytes;
            bytes = EMPTY;
            lease.cacheSpare(spareBuffer);
        }
    }

    /** Returns the memory to the budget. Thread-safe. */
    void close() {
        lease.close();
    }

    /** Moves as many bytes as fit into the target and returns their number. */
    int moveTo(final ByteBuffer target) {
        final int count = Math.min(bytes.remaining(), target.remaining());
        if (count > 0) {
            target.put(target.position(), bytes, bytes.position(), count);
            target.position(target.position() + count);
            bytes.position(bytes.position() + count);
            releaseIfIdle();
        }
        return count;
    }
}
