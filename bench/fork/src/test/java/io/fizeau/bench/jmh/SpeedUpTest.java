package io.fizeau.bench.jmh;

import static java.lang.Double.NaN;
import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.bench.common.latency.LatencyBin;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpeedUpTest {
    private static final double[] ONE_SCORE = {10};

    @Test
    void shouldPreferLatenciesToTheOfferedRate() {
        assertThat(SpeedUp.of(timeline(40, 40, 30, 30, 20, 20), ONE_SCORE, 10, 1))
                .isEqualTo(2);
    }

    @Test
    void shouldIgnoreAStall() {
        assertThat(SpeedUp.of(timeline(900, 20, 20, 20, 20, 20), ONE_SCORE, NaN, NaN))
                .isEqualTo(1);
    }

    @Test
    void shouldCompareTheFirstSlicesWithTheLast() {
        assertThat(SpeedUp.of(List.of(), new double[] {30, 20, 10}, 30, NaN)).isEqualTo(3);
    }

    @Test
    void shouldKeepTheSpeedUpOfAWarmUpThatTimedOut() {
        assertThat(SpeedUp.of(timeline(20, 20, 20), ONE_SCORE, 10, 1.5)).isEqualTo(1.5);
    }

    @Test
    void shouldJudgeASingleScoreByWhatRanLastBeforeIt() {
        assertThat(SpeedUp.of(List.of(), ONE_SCORE, 50, 1)).isEqualTo(1);
        assertThat(SpeedUp.of(List.of(), ONE_SCORE, 50, NaN)).isEqualTo(5);
        assertThat(SpeedUp.of(List.of(), ONE_SCORE, NaN, NaN)).isNaN();
    }

    private static List<LatencyBin> timeline(long... meansNs) {
        return IntStream.range(0, meansNs.length)
                .mapToObj(i -> new LatencyBin(i, 1, i + 1, (i + 1) * meansNs[i], meansNs[i]))
                .toList();
    }
}
