package io.fizeau.bench.common.stall;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ClockOffsetTest {
    private static final long OFFSET_NS = -86_400_000_000_000L;

    private long nowNs = 5;

    @Test
    void shouldUseTheReadingWithTheShortestRoundTrip() {
        Iterator<Long> queueingNs = List.of(9_000_000L, 0L, 30_000_000L).iterator();

        OptionalLong offsetNs = ClockOffset.estimateNs(() -> nowNs, () -> {
            nowNs += 1_000_000 + queueingNs.next();
            long readingNs = nowNs + OFFSET_NS;
            nowNs += 1_000_000;
            return OptionalLong.of(readingNs);
        });

        assertThat(offsetNs).hasValue(OFFSET_NS);
    }

    @Test
    void shouldBeUnknownWithoutAResponse() {
        assertThat(ClockOffset.estimateNs(() -> nowNs, OptionalLong::empty)).isEmpty();
    }
}
