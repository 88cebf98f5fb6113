package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairedRatioTest {
    /** Student's own data of 1908: hours of sleep gained with two drugs, ten patients. */
    private static final double[] DRUG_1 = {0.7, -1.6, -0.2, -1.2, -0.1, 3.4, 3.7, 0.8, 0.0, 2.0};

    private static final double[] DRUG_2 = {1.9, 0.8, 1.1, 0.1, -0.1, 4.4, 5.5, 1.6, 4.6, 3.4};

    @Test
    void shouldAgreeWithStudentsPairedExample() {
        // The logarithms of exp(x) differ as the data do: mean 1.58, t = 4.0621, p = 0.002833, interval 0.7001 to
        // 2.4599
        // (R: t.test(extra ~ group, data = sleep, paired = TRUE)).
        final RatioEstimate ratio = RatioEstimate.paired(exp(DRUG_1), exp(DRUG_2));
        assertThat(ratio.pairs()).isEqualTo(10);
        assertThat(Math.log(ratio.ratio())).isCloseTo(1.58, within(1e-9));
        assertThat(Math.log(ratio.low())).isCloseTo(0.7001142, within(1e-6));
        assertThat(Math.log(ratio.high())).isCloseTo(2.4598858, within(1e-6));
        assertThat(ratio.pValue()).isCloseTo(0.002833, within(1e-6));
        assertThat(ratio.standardError() * Math.sqrt(ratio.pairs())).isCloseTo(1.229995, within(1e-6));
    }

    @Test
    void shouldGiveTheExactWilcoxonProbability() {
        // Six differences of one sign: 2 / 2^6.
        final double[] candidate = {1.01, 1.02, 1.03, 1.04, 1.05, 1.06};
        assertThat(RankComparison.paired(ones(6), candidate).pValue()).isCloseTo(0.03125, within(1e-12));
    }

    @Test
    void shouldGiveTheInverseWhenTheSidesAreSwapped() {
        final double[] a = {8.0, 8.4, 9.1, 7.7, 8.0, 8.8};
        final double[] b = {7.0, 7.5, 8.6, 6.4, 7.3, 7.9};
        final RatioEstimate forward = RatioEstimate.paired(a, b);
        final RatioEstimate reverse = RatioEstimate.paired(b, a);
        assertThat(reverse.ratio()).isCloseTo(1 / forward.ratio(), within(1e-12));
        assertThat(reverse.low()).isCloseTo(1 / forward.high(), within(1e-12));
        assertThat(reverse.pValue()).isCloseTo(forward.pValue(), within(1e-12));
    }

    @Test
    void shouldCancelRoundEffects() {
        final double[] a = {8.0, 80.0, 800.0, 8.0, 16.0, 8.0};
        final double[] b = Arrays.stream(a).map(x -> x * 1.1).toArray();
        final RatioEstimate ratio = RatioEstimate.paired(a, b);
        assertThat(ratio.ratio()).isCloseTo(1.1, within(1e-9));
        assertThat(ratio.low()).isCloseTo(1.1, within(1e-6));
        assertThat(ratio.pValue()).isLessThan(1e-6);
    }

    @Test
    void shouldUseValuesWithoutAPartner() {
        final double[] a = {1, 2, Double.NaN, 4, 5};
        final double[] b = {2, 0, 6, Double.POSITIVE_INFINITY, 10};
        final RatioEstimate ratio = RatioEstimate.paired(a, b);
        assertThat(ratio.pairs()).isEqualTo(2);
        assertThat(ratio.ratio()).isCloseTo(Math.cbrt(2 * 6 * 10) / Math.pow(1 * 2 * 4 * 5, 0.25), within(1e-12));
    }

    @ParameterizedTest
    @CsvSource({"7, 1, 0", "7, 1, 0.5", "10, 4, 0.1", "10, 4, 0.5", "20, 1, 0.5"})
    void shouldNotExceedTheFalsePositiveRateIfRoundsAreMissing(
            final int rounds, final int missing, final double roundSd) {
        final SplittableRandom random = new SplittableRandom(1);
        final int trials = 4000;
        int significant = 0;
        for (int trial = 0; trial < trials; trial++) {
            final double[] a = new double[rounds];
            final double[] b = new double[rounds];
            for (int i = 0; i < rounds; i++) {
                final double shared = roundSd * random.nextGaussian();
                a[i] = Math.exp(shared + 0.05 * random.nextGaussian());
                b[i] = i < missing ? Double.NaN : Math.exp(shared + 0.05 * random.nextGaussian());
            }
            significant += RatioEstimate.paired(a, b).pValue() < 0.05 ? 1 : 0;
        }
        assertThat((double) significant / trials).isBetween(0.001, 0.065);
    }

    @Test
    void shouldGiveOnlyTheRatioForSinglePair() {
        final RatioEstimate one = RatioEstimate.paired(new double[] {2}, new double[] {3});
        assertThat(one.ratio()).isCloseTo(1.5, within(1e-12));
        assertThat(one.low()).isNaN();
        assertThat(one.pValue()).isNaN();
        assertThat(one.detectableEffect(1)).isNaN();
        final RatioEstimate none = RatioEstimate.paired(new double[0], new double[0]);
        assertThat(none.pairs()).isZero();
        assertThat(none.ratio()).isNaN();
    }

    @Test
    void shouldBeCertainWhereNothingVaries() {
        final RatioEstimate same = RatioEstimate.paired(ones(6), ones(6));
        assertThat(same.pValue()).isEqualTo(1);
        assertThat(RankComparison.paired(ones(6), ones(6)).pValue()).isEqualTo(1);
        assertThat(same.isWithin(0.03)).isTrue();
        final RatioEstimate twice =
                RatioEstimate.paired(ones(6), Arrays.stream(ones(6)).map(x -> 2).toArray());
        assertThat(twice.pValue()).isZero();
        assertThat(twice.low()).isEqualTo(2);
    }

    @Test
    void shouldRequireWholeIntervalWithinMargin() {
        final RatioEstimate narrow = new RatioEstimate(6, 6, 6, 1.0, 0.972, 1.029, 0.9, 0.01, 5);
        assertThat(narrow.isWithin(0.03)).isTrue();
        assertThat(new RatioEstimate(6, 6, 6, 1.0, 0.970, 1.029, 0.9, 0.01, 5).isWithin(0.03))
                .isFalse();
        assertThat(new RatioEstimate(6, 6, 6, 1.0, 0.98, 1.031, 0.9, 0.01, 5).isWithin(0.03))
                .isFalse();
        assertThat(RatioEstimate.paired(new double[] {1}, new double[] {1}).isWithin(0.03))
                .isFalse();
    }

    @Test
    void shouldRejectSidesOfDifferentLength() {
        assertThatThrownBy(() -> RatioEstimate.paired(ones(2), ones(3))).hasMessageContaining("pairs are needed");
    }

    private static double[] ones(final int count) {
        final double[] ones = new double[count];
        Arrays.fill(ones, 1);
        return ones;
    }

    private static double[] exp(final double[] values) {
        return Arrays.stream(values).map(Math::exp).toArray();
    }

    /** The detectable effect for 10 rounds with 5% noise per side, in families of 1, 15 and 45 comparisons. */
    @Test
    void shouldDetectLessAmongMoreComparisons() {
        final double noise = 0.05 * Math.sqrt(2);
        assertThat(DetectableEffect.ofStandardError(noise / Math.sqrt(10), 9, 1))
                .isCloseTo(0.073, within(0.001));
        assertThat(DetectableEffect.ofStandardError(noise / Math.sqrt(10), 9, 15))
                .isCloseTo(0.114, within(0.002));
        assertThat(DetectableEffect.ofStandardError(noise / Math.sqrt(10), 9, 45))
                .isCloseTo(0.133, within(0.002));
    }
}
