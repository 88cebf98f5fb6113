package io.fizeau.bench.common.usage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LibraryThreadClockTest {
    @ParameterizedTest
    @CsvSource({"1, 90", "2, 50", "16, 50"})
    void shouldFollowTheBusiestThreadOrTheSharedCpus(int cpuCount, long expectedNs) {
        Iterator<Map<Long, Long>> readings = List.of(
                        Map.of(1L, 1_000L, 2L, 0L, 3L, 70L), Map.of(1L, 1_030L, 2L, 50L, 3L, -1L, 4L, 10L))
                .iterator();
        LibraryThreadClock clock = new LibraryThreadClock(readings::next, cpuCount);

        long startNs = clock.nanoTime();

        assertThat(clock.nanoTime() - startNs).isEqualTo(expectedNs);
    }
}
