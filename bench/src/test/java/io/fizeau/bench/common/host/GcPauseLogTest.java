package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GcPauseLogTest {
    @Test
    void shouldReportAPauseOnTheClockOfNanoTime() {
        GcPauseLog.drain();
        long beforeNs = System.nanoTime();
        System.gc();
        long afterNs = System.nanoTime();

        long[] pauses = GcPauseLog.drain();

        assertThat(IntStream.range(0, pauses.length / 2))
                .anyMatch(i ->
                        beforeNs < pauses[2 * i] && pauses[2 * i] < pauses[2 * i + 1] && pauses[2 * i + 1] < afterNs);
    }

    @Test
    void shouldParseOnlyThePausesOfEveryCollector() {
        assertThat(GcPauseLog.parse("""
                        [5000000ns] GC(2) Phase 3: Adjust pointers 1.004ms
                        [9000000ns] GC(2) Pause Full (System.gc()) 1M->1M(365M) 4.316ms
                        [10000000ns] GC(0) Concurrent Mark 0.500ms
                        [11000000ns] GC(0) Pause Mark Start 0.009ms
                        [12000000ns] GC(1) Y: Pause Mark End 0,010ms
                        """))
                .containsExactly(4_684_000, 9_000_000, 10_991_000, 11_000_000, 11_990_000, 12_000_000);
    }
}
