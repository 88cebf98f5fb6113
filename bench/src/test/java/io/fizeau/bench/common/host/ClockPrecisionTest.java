package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClockPrecisionTest {
    @Test
    void shouldEstimateTickOfSlewedClock() {
        int[] steps = new int[100];
        steps[20] = 270_304;
        steps[21] = 7_134;
        steps[30] = 90_536;

        assertThat(ClockPrecision.estimateTickNs(steps)).isEqualTo(10);
    }

    @Test
    void shouldEstimateTickOfFineClock() {
        int[] steps = new int[100];
        steps[22] = 900;
        steps[23] = 800;

        assertThat(ClockPrecision.estimateTickNs(steps)).isEqualTo(1);
    }

    @Test
    void shouldUseOnlyStepOfCoarseClockAsTick() {
        int[] steps = new int[2_000];
        steps[1_000] = 5_000;
        steps[1_900] = 1;

        assertThat(ClockPrecision.estimateTickNs(steps)).isEqualTo(1_000);
    }

    @Test
    void shouldFindACostAndATickOnThisMachine() {
        ClockPrecision clock = ClockPrecision.run();

        assertThat(clock.costNs()).isPositive();
        assertThat(clock.tickNs()).isPositive();
    }
}
