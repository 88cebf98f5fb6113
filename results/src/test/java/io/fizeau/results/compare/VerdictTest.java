package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.MetricDirection;
import org.junit.jupiter.api.Test;

class VerdictTest {
    @Test
    void shouldReportSignificantDifferenceAsBetterOrWorse() {
        assertThat(verdict(6, 0.9, 0.85, 0.95)).isEqualTo(Verdict.BETTER);
        assertThat(verdict(6, 1.1, 1.05, 1.15)).isEqualTo(Verdict.WORSE);
    }

    @Test
    void shouldNotTreatInsignificantAsEquivalent() {
        assertThat(verdict(6, 1.0, 0.9, 1.1)).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(verdict(6, 1.01, 0.98, 1.04)).isEqualTo(Verdict.INCONCLUSIVE);
    }

    @Test
    void shouldReportSignificantButNegligibleDifferenceAsEquivalent() {
        assertThat(verdict(20, 1.01, 1.005, 1.015)).isEqualTo(Verdict.EQUIVALENT);
    }

    private static Verdict verdict(final int pairs, final double ratio, final double low, final double high) {
        return Verdict.of(
                new RatioEstimate(pairs, pairs, pairs, ratio, low, high, 0.01, 0.02, pairs - 1),
                MetricDirection.LOWER,
                0.03);
    }
}
