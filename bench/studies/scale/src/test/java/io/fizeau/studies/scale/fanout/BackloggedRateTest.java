package io.fizeau.studies.scale.fanout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackloggedRateTest {
    private static final long MS = 1_000_000;

    /** 1,000 msg/s are offered for 10 s. Buffers take the first 2 s, and then 100 msg/s leave in bursts. */
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 64, 230})
    void shouldIgnoreTheBuffersAndTheSizeOfTheBursts(int burst) {
        BackloggedRate rate = new BackloggedRate(10_000 * MS);
        for (long message = 0; message < 2000 + 800 / burst * burst; message++) {
            long arrivalMs = message < 2000 ? message : 2000 + ((message - 2000) / burst + 1) * burst * 10;
            rate.record(message * MS, arrivalMs * MS);
        }

        assertThat(rate.perSecond(10_000 * MS)).isCloseTo(100, withinPercentage(1));
        assertThat(rate.perSecond(30_000 * MS)).as("after a long silence").isNaN();
    }
}
