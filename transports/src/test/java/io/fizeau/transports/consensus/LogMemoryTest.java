package io.fizeau.transports.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.core.memory.MemoryBudget;
import org.junit.jupiter.api.Test;

class LogMemoryTest {
    private final MemoryBudget heap = MemoryBudget.ofProcess(false);
    private final long baselineBytes = heap.usedBytes();

    @Test
    void shouldReserveEverySlotOfEveryNodeForTheLongestCommand() {
        final LogMemory memory = new LogMemory.RingLogMemory(8);
        memory.reserve(100, 3);
        memory.reserve(1_000, 3);
        memory.reserve(100, 3);
        assertThat(heap.usedBytes() - baselineBytes).isEqualTo(3 * 8 * 1_024);
        memory.close();
    }

    @Test
    void shouldReleaseACommandAfterCompaction() {
        final LogMemory memory = new LogMemory.CompactedLogMemory();
        memory.reserve(1_000, 3);
        for (final int expectedBytes : new int[] {3_000, 0}) {
            for (int i = 0; i < MicroRaftReplica.COMMITS_BEFORE_SNAPSHOT; i++) {
                memory.reserve(1, 3);
            }
            assertThat(heap.usedBytes() - baselineBytes).isEqualTo(expectedBytes);
        }
        memory.close();
    }
}
