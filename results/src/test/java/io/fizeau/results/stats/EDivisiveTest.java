package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class EDivisiveTest {
    private static final ChangeDetectionSettings DEFAULT_SETTINGS = ChangeDetectionSettings.DEFAULT;

    @Test
    void shouldMatchSignificanceLevelOnPureNoise() {
        final int series = 1_000;
        int found = 0;
        for (int i = 0; i < series; i++) {
            found += EDivisive.find(noise(new Random(i), 30, 0.05), DEFAULT_SETTINGS)
                            .isEmpty()
                    ? 0
                    : 1;
        }
        // 5%, within three standard errors of a proportion: 3 sqrt(0.05 * 0.95 / 1000) = 2.1%.
        assertThat(found / (double) series).isCloseTo(0.05, within(0.021));
    }

    @Test
    void shouldLocateTenPercentStepInFivePercentNoise() {
        int found = 0;
        int near = 0;
        for (int seed = 0; seed < 100; seed++) {
            final double[] series = noise(new Random(seed), 60, 0.05);
            for (int i = 30; i < 60; i++) {
                series[i] *= 1.10;
            }
            final List<DetectedChange> changes = EDivisive.find(series, DEFAULT_SETTINGS);
            found += changes.isEmpty() ? 0 : 1;
            near += changes.stream().anyMatch(c -> Math.abs(c.index() - 30) <= 3) ? 1 : 0;
        }
        assertThat(found).isEqualTo(100);
        assertThat(near).isGreaterThanOrEqualTo(85);
    }

    @Test
    void shouldFindChangeAndReversal() {
        final double[] series = noise(new Random(3), 60, 0.02);
        for (int i = 20; i < 40; i++) {
            series[i] *= 1.2;
        }
        assertThat(EDivisive.find(series, DEFAULT_SETTINGS))
                .extracting(DetectedChange::index)
                .containsExactly(20, 40);
    }

    @Test
    void shouldFindNothingInAConstantSeries() {
        final double[] series = new double[50];
        Arrays.fill(series, 8_310.5);
        assertThat(EDivisive.find(series, DEFAULT_SETTINGS)).isEmpty();
    }

    @Test
    void shouldFindAStepBetweenTies() {
        final double[] series = new double[20];
        Arrays.fill(series, 0, 10, 8_310);
        Arrays.fill(series, 10, 20, 8_320);
        assertThat(EDivisive.find(series, DEFAULT_SETTINGS))
                .extracting(DetectedChange::index)
                .containsExactly(10);
        assertThat(EDivisive.find(series, DEFAULT_SETTINGS).get(0).pValue()).isEqualTo(1 / 200.0);
    }

    @Test
    void shouldIgnoreSingleOutlier() {
        final double[] series = noise(new Random(5), 40, 0.03);
        series[17] *= 8;
        assertThat(EDivisive.find(series, DEFAULT_SETTINGS)).isEmpty();
    }

    @Test
    void shouldFindNothingInShortSeriesAndRejectInvalidSeries() {
        assertThat(EDivisive.find(new double[0], DEFAULT_SETTINGS)).isEmpty();
        assertThat(EDivisive.find(new double[] {1, 1, 1, 2, 2, 2, 2}, DEFAULT_SETTINGS))
                .isEmpty();
        // Two of the 70 ways to choose four of eight positions are as extreme: 2.9%.
        assertThat(EDivisive.find(new double[] {1, 1, 1, 1, 2, 2, 2, 2}, DEFAULT_SETTINGS))
                .hasSize(1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EDivisive.find(new double[] {1, Double.NaN}, DEFAULT_SETTINGS))
                .withMessage("the series contains a non-finite value");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EDivisive.find(new double[1_001], DEFAULT_SETTINGS))
                .withMessage("1001 values exceed the limit of 1000");
    }

    @Test
    void shouldBeDeterministic() {
        final double[] series = noise(new Random(11), 80, 0.05);
        for (int i = 50; i < 80; i++) {
            series[i] *= 1.06;
        }
        assertThat(EDivisive.find(series, DEFAULT_SETTINGS))
                .isNotEmpty()
                .isEqualTo(EDivisive.find(series.clone(), DEFAULT_SETTINGS));
    }

    @Test
    void shouldTakeAsManyPermutationsAsTheLevelNeeds() {
        assertThat(DEFAULT_SETTINGS.permutations()).isEqualTo(199);
        assertThat(DEFAULT_SETTINGS.withLevel(0.01).permutations()).isEqualTo(999);
        assertThatIllegalArgumentException().isThrownBy(() -> DEFAULT_SETTINGS.withLevel(0.5));
        assertThatIllegalArgumentException().isThrownBy(() -> new ChangeDetectionSettings(0.05, 1, 0));
    }

    private static double[] noise(final Random random, final int length, final double spread) {
        final double[] series = new double[length];
        for (int i = 0; i < length; i++) {
            series[i] = 10_000 * Math.exp(spread * random.nextGaussian());
        }
        return series;
    }
}
