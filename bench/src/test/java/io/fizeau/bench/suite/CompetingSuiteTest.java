package io.fizeau.bench.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.stats.Interval;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompetingSuiteTest {
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 7, 8})
    void shouldAverageOutTheAdvantageOfTheFirstFlow(int rounds) {
        double advantage = new SplittableRandom(rounds).nextDouble(0.03, 0.2);
        double[] shares = IntStream.range(0, rounds)
                .mapToDouble(round -> round % 2 == 0 ? 0.5 - advantage : 0.5 + advantage)
                .toArray();

        assertThat(MetricValue.of(CompetingSuite.SHARE, shares).value())
                .isCloseTo(0.5, within(rounds % 2 * advantage / rounds + 1e-9));
        assertThat(0.5)
                .isBetween(
                        Interval.ofMean(shares).low(), Interval.ofMean(shares).high());
    }
}
