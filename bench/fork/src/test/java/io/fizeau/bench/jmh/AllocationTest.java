package io.fizeau.bench.jmh;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllocationTest {
    @ParameterizedTest
    @CsvSource({
        "900, 100, 0",
        "1200, 100, 0",
        "0, 5, 0",
        "48000, 1000, 48",
        "50000, 100000, 0.5",
        "900, 20,",
        "9000, 0,"
    })
    void shouldReportOnlyWhatExceedsTheDetectionLimit(final long bytes, final long messages, final Double expected) {
        assertThat(new Allocation(bytes, messages).perMessage("alloc").map(IntervalResult::getScore))
                .isEqualTo(Optional.ofNullable(expected));
    }
}
