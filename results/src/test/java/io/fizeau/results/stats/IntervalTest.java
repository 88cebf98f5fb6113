package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Random;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IntervalTest {
    private static final int TRIALS = 2_000;

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 15})
    void shouldCoverTheGeometricMeanAtItsLevel(final int forks) {
        assertThat(coverage(forks, Interval::ofGeometricMean)).isCloseTo(0.95, within(0.015));
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 9, 30})
    void shouldCoverTheMedianAtLeastAtItsLevel(final int forks) {
        assertThat(coverage(forks, Interval::ofMedian)).isBetween(0.94, 0.985);
    }

    @Test
    void shouldUseTheTabulatedRanksForTheMedian() {
        // Le Boudec, table A.1.
        assertThat(Interval.ofMedian(
                        IntStream.rangeClosed(1, 20).asDoubleStream().toArray()))
                .isEqualTo(new Interval(6, 15));
    }

    @Test
    void shouldHaveNoIntervalForTooFewValues() {
        assertThat(Interval.ofGeometricMean(1)).isEqualTo(Interval.NONE);
        assertThat(Interval.ofMedian(1, 2, 3, 4, 5)).isEqualTo(Interval.NONE);
        assertThat(Interval.ofMedian()).isEqualTo(Interval.NONE);
    }

    /** Draws from a log-normal distribution, whose geometric mean and median are 1. */
    private static double coverage(final int forks, final Function<double[], Interval> estimator) {
        final Random random = new Random(forks);
        return IntStream.range(0, TRIALS)
                .mapToObj(trial -> estimator.apply(DoubleStream.generate(() -> Math.exp(0.3 * random.nextGaussian()))
                        .limit(forks)
                        .toArray()))
                .mapToInt(interval -> interval.low() <= 1 && interval.high() >= 1 ? 1 : 0)
                .average()
                .orElseThrow();
    }
}
