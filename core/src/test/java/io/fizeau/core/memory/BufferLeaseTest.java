package io.fizeau.core.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BufferLeaseTest {
    private static final int LARGE = 128 << 10;
    private static final int LIMIT = 4 * LARGE;

    private final MemoryBudget budget = new MemoryBudget("in this test", LIMIT);

    @Test
    void shouldRejectAcquisitionAboveSharedLimit() {
        final BufferLease first = lease();
        final BufferLease second = lease();
        first.acquire(2 * LARGE);
        second.acquire(2 * LARGE);
        assertThatThrownBy(() -> lease().acquire(LARGE))
                .isInstanceOf(MemoryBudgetExceededException.class)
                .hasMessageContaining(Integer.toString(LARGE))
                .hasMessageContaining(Integer.toString(LIMIT));
        assertThat(budget.usedBytes()).isEqualTo(LIMIT);
        first.close();
        assertThat(lease().acquire(LARGE).capacity()).isEqualTo(LARGE);
    }

    @Test
    void shouldNotCountSmallBuffers() {
        for (int i = 0; i < 1000; i++) {
            lease().acquire(BufferLease.UNCOUNTED_BYTES);
        }
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void shouldReuseSpareWithoutAllocating() {
        final BufferLease lease = lease();
        final ByteBuffer buffer = lease.acquire(LARGE);
        lease.cacheSpare(buffer);
        assertThat(lease.acquire(LARGE / 2)).isSameAs(buffer);
        assertThat(budget.usedBytes()).isEqualTo(LARGE);
    }

    @Test
    void shouldEvictSpareWhenAnotherConnectionNeedsRoom() {
        final BufferLease idle = lease();
        final ByteBuffer unused = idle.acquire(3 * LARGE);
        idle.cacheSpare(unused);
        final BufferLease busy = lease();
        busy.acquire(2 * LARGE);
        assertThat(budget.usedBytes()).isEqualTo(2 * LARGE);
        assertThat(idle.acquire(LARGE)).isNotSameAs(unused);
    }

    @Test
    void shouldCountNothingOnceItIsClosed() {
        final BufferLease lease = lease();
        final ByteBuffer inUse = lease.acquire(LARGE);
        lease.cacheSpare(lease.acquire(LARGE));
        lease.close();
        lease.close();
        assertThat(budget.usedBytes()).isZero();
        // The owner thread may still be running.
        lease.release(inUse);
        lease.cacheSpare(inUse);
        assertThatThrownBy(() -> lease.acquire(LARGE)).isInstanceOf(MemoryBudgetExceededException.class);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void shouldCountHumongousArrayTwice() {
        final BufferLease onHeap = new BufferLease(new MemoryBudget("in this test", 4L << 20), false);
        onHeap.acquire(1 << 20);
        onHeap.acquire(1 << 20);
        assertThatThrownBy(() -> onHeap.acquire(LARGE)).isInstanceOf(MemoryBudgetExceededException.class);
    }

    private BufferLease lease() {
        return new BufferLease(budget, false);
    }
}
