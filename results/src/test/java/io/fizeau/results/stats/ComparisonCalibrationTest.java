package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks two-sided comparisons on 10,000 simulated pairs with known ground truth. With 5% noise between forks and ten
 * forks per side, it expects 5 +- 0.7% uncorrected false positives, at least 95% power for a 10% effect, and 93 to 97%
 * coverage. The seed is fixed, so a failure indicates a code change.
 */
@Tag("ci")
class ComparisonCalibrationTest {
    private static final long SEED = 20_261_126;
    private static final int TRIALS = 10_000;
    private static final int FORKS = 10;
    private static final double MIN_FALSE_POSITIVE_RATE = 0.043;
    private static final double MAX_FALSE_POSITIVE_RATE = 0.057;

    /** The sides of one simulated comparison, run by run. */
    private record Sides(List<double[]> base, List<double[]> candidate) {}

    /** The true ratio and the log-scale standard deviations of the fork, round and run effects. */
    private record NoiseModel(double trueRatio, double forkSd, double roundSd, double runSd, int runs) {
        private static NoiseModel of(final double trueRatio, final double forkSd) {
            return new NoiseModel(trueRatio, forkSd, 0, 0, 1);
        }

        private Sides draw(final Random random) {
            final Sides sides = new Sides(new ArrayList<>(), new ArrayList<>());
            for (int run = 0; run < runs; run++) {
                final double baseRunEffect = Math.exp(runSd * random.nextGaussian());
                final double candidateRunEffect = Math.exp(runSd * random.nextGaussian());
                final double[] base = new double[FORKS];
                final double[] candidate = new double[FORKS];
                for (int fork = 0; fork < FORKS; fork++) {
                    final double shared = 8000 * Math.exp(roundSd * random.nextGaussian());
                    base[fork] = shared * baseRunEffect * Math.exp(forkSd * random.nextGaussian());
                    candidate[fork] =
                            shared * candidateRunEffect * trueRatio * Math.exp(forkSd * random.nextGaussian());
                }
                sides.base().add(base);
                sides.candidate().add(candidate);
            }
            return sides;
        }
    }

    private static RatioEstimate paired(final Sides sides) {
        return RatioEstimate.paired(sides.base().get(0), sides.candidate().get(0));
    }

    private static RatioEstimate unpaired(final Sides sides) {
        return RatioEstimate.unpaired(sides.base().get(0), sides.candidate().get(0));
    }

    private static RatioEstimate byRun(final Sides sides) {
        return RatioEstimate.unpaired(means(sides.base()), means(sides.candidate()));
    }

    private static double[] means(final List<double[]> runs) {
        return runs.stream().mapToDouble(RatioEstimate::geometricMean).toArray();
    }

    /** Estimates the ratio of two sides. */
    @FunctionalInterface
    private interface Estimator {
        RatioEstimate of(Sides sides);
    }

    private static double fraction(
            final NoiseModel model, final Estimator test, final ToDoubleFunction<RatioEstimate> isHit) {
        final Random random = new Random(SEED);
        double hits = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            hits += isHit.applyAsDouble(test.of(model.draw(random)));
        }
        return hits / TRIALS;
    }

    private static double rejectionRate(final NoiseModel model, final Estimator test) {
        return fraction(model, test, ratio -> ratio.pValue() < 0.05 ? 1 : 0);
    }

    private static double coverage(final NoiseModel model, final Estimator test) {
        return fraction(
                model, test, ratio -> ratio.low() <= model.trueRatio() && model.trueRatio() <= ratio.high() ? 1 : 0);
    }

    @Test
    void shouldHaveFalsePositiveRateOfFivePercent() {
        assertThat(rejectionRate(NoiseModel.of(1, 0.05), ComparisonCalibrationTest::paired))
                .isBetween(MIN_FALSE_POSITIVE_RATE, MAX_FALSE_POSITIVE_RATE);
        assertThat(rejectionRate(NoiseModel.of(1, 0.05), ComparisonCalibrationTest::unpaired))
                .isBetween(MIN_FALSE_POSITIVE_RATE, MAX_FALSE_POSITIVE_RATE);
    }

    @Test
    void shouldFindATrueTenPercent() {
        assertThat(rejectionRate(NoiseModel.of(1.1, 0.05), ComparisonCalibrationTest::paired))
                .isGreaterThanOrEqualTo(0.95);
        assertThat(rejectionRate(NoiseModel.of(1.1, 0.05), ComparisonCalibrationTest::unpaired))
                .isGreaterThanOrEqualTo(0.95);
    }

    @Test
    void shouldCoverTheTrueRatio() {
        for (final double ratio : new double[] {1, 1.1}) {
            assertThat(coverage(NoiseModel.of(ratio, 0.05), ComparisonCalibrationTest::paired))
                    .isBetween(0.93, 0.97);
            assertThat(coverage(NoiseModel.of(ratio, 0.05), ComparisonCalibrationTest::unpaired))
                    .isBetween(0.93, 0.97);
        }
    }

    /**
     * Shows why one run per side gets no verdict: a test over forks confounds the run effect with the change.
     */
    @Test
    void shouldInflateFalsePositivesIfForksOfOneRunAreTheSamples() {
        assertThat(rejectionRate(new NoiseModel(1, 0.05, 0, 0.05, 1), ComparisonCalibrationTest::unpaired))
                .isBetween(0.50, 0.55);
    }

    @Test
    void shouldControlFalsePositivesIfRunsAreTheSamples() {
        for (final int runs : new int[] {3, 5, 10}) {
            assertThat(rejectionRate(new NoiseModel(1, 0.05, 0, 0.05, runs), ComparisonCalibrationTest::byRun))
                    .as("%d runs a side", runs)
                    .isBetween(runs == 3 ? 0.03 : MIN_FALSE_POSITIVE_RATE, MAX_FALSE_POSITIVE_RATE);
        }
        // With two runs per side, Welch's test is conservative.
        assertThat(rejectionRate(new NoiseModel(1, 0.05, 0, 0.05, 2), ComparisonCalibrationTest::byRun))
                .isLessThan(MAX_FALSE_POSITIVE_RATE);
    }

    @Test
    void shouldGainPowerByPairingUnderRoundEffects() {
        final NoiseModel roundEffects = new NoiseModel(1.05, 0.03, 0.12, 0, 1);
        assertThat(rejectionRate(roundEffects, ComparisonCalibrationTest::paired))
                .isBetween(0.87, 0.93);
        assertThat(rejectionRate(roundEffects, ComparisonCalibrationTest::unpaired))
                .isLessThan(0.02);
    }
}
