package io.fizeau.bench.common.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClockProbeTest {
    @ParameterizedTest
    @ValueSource(doubles = {1, 10, 10.02, 41.67, 100, 1_000})
    void shouldFindTheStepOfAClock(double stepNs) {
        SplittableRandom random = new SplittableRandom(1);
        double[] nowNs = {0};

        long resolution = ClockProbe.resolution(() -> {
            nowNs[0] += random.nextDouble(25, 200);
            return (long) (Math.floor(nowNs[0] / stepNs) * stepNs);
        });

        assertThat((double) resolution).isBetween(stepNs, stepNs + 1);
    }
}
