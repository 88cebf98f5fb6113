package io.fizeau.bench.common.noise;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.fizeau.bench.common.noise.NoiseMeter.HiccupMeter;
import java.time.Duration;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class HiccupMeterTest {
    private static final long MS = 1_000_000;
    private static final Offset<Double> PRECISION = within(0.2);

    @Test
    void shouldRecordOnlyWakeUpDelay() {
        HiccupMeter meter = new HiccupMeter();
        for (int i = 0; i < 98; i++) {
            meter.onWake(0, 10 * MS);
        }
        meter.onWake(0, 12 * MS);
        meter.onWake(0, 22 * MS);

        Map<NoiseMetric, NoiseValue> noise = meter.sampleInterval(0);
        assertThat(noise.get(NoiseMetric.HICCUP_MAX).value()).isCloseTo(12, PRECISION);
        assertThat(noise.get(NoiseMetric.HICCUP_P99).value()).isCloseTo(2, PRECISION);
        assertThat(noise.get(NoiseMetric.HICCUP_COUNT)).isEqualTo(NoiseValue.of(2));
    }

    @Test
    void shouldResetWithEachInterval() {
        HiccupMeter meter = new HiccupMeter();
        meter.onWake(0, 13 * MS);
        meter.sampleInterval(0);
        assertThat(meter.sampleInterval(0).values()).isNotEmpty().noneMatch(NoiseValue::isKnown);
        meter.onWake(0, 13 * MS);
        meter.reset();
        assertThat(meter.sampleInterval(0).values()).isNotEmpty().noneMatch(NoiseValue::isKnown);
    }

    @Test
    void shouldReportOverdueWakeUp() {
        try (HiccupMeter meter = new HiccupMeter()) {
            meter.start();
            assertThat(meter.sampleInterval(System.nanoTime() + 60_000 * MS)
                            .get(NoiseMetric.HICCUP_MAX)
                            .value())
                    .isGreaterThan(40_000);
        }
    }

    @Test
    void shouldRecordOnItsOwnThread() {
        try (HiccupMeter meter = new HiccupMeter()) {
            meter.start();
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> meter.sampleInterval(System.nanoTime())
                            .get(NoiseMetric.HICCUP_MAX)
                            .isKnown());
        }
    }
}
