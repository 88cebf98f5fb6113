package io.fizeau.results.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks error rates, coverage and power on simulated runs with known ground truth. The seed is fixed, so a failure
 * indicates a code change. The bounds are several standard errors wide (0.5% at 2000 trials near 5%).
 */
@Tag("ci")
class CalibrationTest {
    private static final long SEED = 20_260_101;
    private static final int TRIALS = 2000;

    /** The fractions of the trials that found a difference and whose interval covered the true ratio. */
    private record SimulationRates(double rejectionRate, double coverage) {}

    private static SimulationRates simulate(
            final int rounds, final double trueRatio, final double forkSd, final double roundSd, final boolean skewed) {
        final Random random = new Random(SEED);
        int rejections = 0;
        int coveredCount = 0;
        for (int trial = 0; trial < TRIALS; trial++) {
            final double[] reference = new double[rounds];
            final double[] candidate = new double[rounds];
            for (int round = 0; round < rounds; round++) {
                final double roundLevel = 8000 * Math.exp(roundSd * random.nextGaussian());
                reference[round] = roundLevel * Math.exp(forkSd * noise(random, skewed));
                candidate[round] = roundLevel * trueRatio * Math.exp(forkSd * noise(random, skewed));
            }
            final RatioEstimate ratio = RatioEstimate.paired(reference, candidate);
            rejections += ratio.pValue() < 0.05 ? 1 : 0;
            coveredCount += ratio.low() <= trueRatio && trueRatio <= ratio.high() ? 1 : 0;
        }
        return new SimulationRates((double) rejections / TRIALS, (double) coveredCount / TRIALS);
    }

    /** Returns noise with a standard deviation of 1: Gaussian, or a right-skewed shifted exponential. */
    private static double noise(final Random random, final boolean skewed) {
        return skewed ? -Math.log(1 - random.nextDouble()) - 1 : random.nextGaussian();
    }

    @Test
    void shouldHaveFalsePositiveRateOfFivePercent() {
        assertThat(simulate(6, 1, 0.05, 0, false).rejectionRate())
                .as("seed %d", SEED)
                .isBetween(0.035, 0.065);
        assertThat(simulate(10, 1, 0.05, 0.12, false).rejectionRate())
                .as("seed %d", SEED)
                .isBetween(0.035, 0.065);
        assertThat(simulate(10, 1, 0.05, 0.12, true).rejectionRate())
                .as("seed %d", SEED)
                .isBetween(0.025, 0.065);
    }

    @Test
    void shouldCoverTheTrueRatio() {
        assertThat(simulate(6, 0.8, 0.05, 0, false).coverage())
                .as("seed %d", SEED)
                .isBetween(0.93, 0.97);
        assertThat(simulate(10, 1.1, 0.05, 0.12, false).coverage())
                .as("seed %d", SEED)
                .isBetween(0.93, 0.97);
        assertThat(simulate(20, 1.1, 0.03, 0.5, false).coverage())
                .as("seed %d", SEED)
                .isBetween(0.93, 0.97);
    }

    @Test
    void shouldDetectTenPercentInTenRoundsDespiteRoundEffects() {
        assertThat(simulate(10, 1.1, 0.05, 0, false).rejectionRate())
                .as("seed %d", SEED)
                .isGreaterThan(0.95);
        assertThat(simulate(10, 1.1, 0.05, 0.12, false).rejectionRate())
                .as("seed %d", SEED)
                .isGreaterThan(0.95);
        assertThat(simulate(10, 1.05, 0.03, 0.12, false).rejectionRate())
                .as("seed %d", SEED)
                .isGreaterThan(0.85);
    }

    @Test
    void shouldHaveEightyPercentPowerAtDetectableEffect() {
        final double forkSd = 0.05;
        for (final int rounds : new int[] {6, 10, 20}) {
            final double effect = DetectableEffect.ofStandardError(forkSd * Math.sqrt(2.0 / rounds), rounds - 1, 1);
            assertThat(simulate(rounds, 1 + effect, forkSd, 0.12, false).rejectionRate())
                    .as("seed %d, %d rounds", SEED, rounds)
                    .isBetween(0.76, 0.84);
        }
    }
}
