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
    void shouldRefuseWhatExceedsTheLimitOfAllTogether() {
        final BufferLease first = lease();
        final BufferLease second = lease();
        first.take(2 * LARGE);
        second.take(2 * LARGE);
        assertThatThrownBy(() -> lease().take(LARGE))
                .isInstanceOf(MemoryBudget.ExceededException.class)
                .hasMessageContaining(Integer.toString(LARGE))
                .hasMessageContaining(Integer.toString(LIMIT));
        assertThat(budget.usedBytes()).isEqualTo(LIMIT);
        first.close();
        assertThat(lease().take(LARGE).capacity()).isEqualTo(LARGE);
    }

    @Test
    void shouldNotCountTheLittleThatEachConnectionHas() {
        for (int i = 0; i < 1000; i++) {
            lease().take(BufferLease.UNCOUNTED_BYTES);
        }
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void shouldGetItsSpareBackWithoutAnAllocation() {
        final BufferLease lease = lease();
        final ByteBuffer taken = lease.take(LARGE);
        lease.keepSpare(taken);
        assertThat(lease.take(LARGE / 2)).isSameAs(taken);
        assertThat(budget.usedBytes()).isEqualTo(LARGE);
    }

    @Test
    void shouldGiveUpASpareWhenAnotherConnectionNeedsRoom() {
        final BufferLease idle = lease();
        final ByteBuffer unused = idle.take(3 * LARGE);
        idle.keepSpare(unused);
        final BufferLease busy = lease();
        busy.take(2 * LARGE);
        assertThat(budget.usedBytes()).isEqualTo(2 * LARGE);
        assertThat(idle.take(LARGE)).isNotSameAs(unused);
    }

    @Test
    void shouldCountNothingOnceItIsClosed() {
        final BufferLease lease = lease();
        final ByteBuffer inUse = lease.take(LARGE);
        lease.keepSpare(lease.take(LARGE));
        lease.close();
        lease.close();
        assertThat(budget.usedBytes()).isZero();
        // Its thread may still be at work.
        lease.giveBack(inUse);
        lease.keepSpare(inUse);
        assertThatThrownBy(() -> lease.take(LARGE)).isInstanceOf(MemoryBudget.ExceededException.class);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void shouldCountALongArrayTwice() {
        final BufferLease onHeap = new BufferLease(new MemoryBudget("in this test", 4L << 20), false);
        onHeap.take(1 << 20);
        onHeap.take(1 << 20);
        assertThatThrownBy(() -> onHeap.take(LARGE)).isInstanceOf(MemoryBudget.ExceededException.class);
    }

    private BufferLease lease() {
        return new BufferLease(budget, false);
    }
}
