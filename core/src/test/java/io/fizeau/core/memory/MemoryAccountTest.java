package io.fizeau.core.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class MemoryAccountTest {
    private static final int LIMIT_BYTES = 4 << 20;

    private final MemoryBudget heap = new MemoryBudget("of heap", LIMIT_BYTES);
    private final MemoryBudget offHeap = new MemoryBudget("off heap", LIMIT_BYTES);
    private final MemoryAccount account = new MemoryAccount(heap, offHeap);

    @Test
    void shouldCountOnlyTheCurrentArrayAndNothingAfterClose() {
        final byte[] array = account.ensureCapacity(new byte[0], 1_000);
        assertThat(account.ensureCapacity(array, 1_024)).isSameAs(array);
        assertThat(account.ensureCapacity(array, 1_000_000)).hasSize(1 << 20);
        assertThat(heap.usedBytes()).isEqualTo(2 << 20);

        account.close();
        account.close();
        account.reserve(1, 0);
        account.charge(1);
        assertThat(heap.usedBytes()).isZero();
    }

    @Test
    void shouldReserveNothingIfOneKindOfMemoryIsExhausted() {
        assertThatThrownBy(() -> account.reserve(1, LIMIT_BYTES + 1)).hasMessageContaining("off heap");
        assertThat(heap.usedBytes()).isZero();
    }

    @Test
    void shouldKeepHeadroomForNewAndThenForEstablishedConnections() {
        account.reserve(LIMIT_BYTES, 0);
        assertThatThrownBy(() -> account.reserve(1, 0)).isInstanceOf(MemoryBudgetExceededException.class);

        new MemoryAccount(heap, offHeap).admit(LIMIT_BYTES / 8, 0);
        final MemoryAccount small = new MemoryAccount(heap, offHeap);
        assertThatThrownBy(() -> small.admit(1, 0)).isInstanceOf(MemoryBudgetExceededException.class);
        assertThat(small.ensureCapacity(new byte[0], 256)).hasSize(256);
    }
}
