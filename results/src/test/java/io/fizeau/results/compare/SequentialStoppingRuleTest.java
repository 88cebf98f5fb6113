package io.fizeau.results.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.run.RunChecks;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.MetricDirection;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates sequential runs. A verdict is false if it claims a difference in an A/A run, or equivalence at the threshold. */
class SequentialStoppingRuleTest {
    private static final int RUNS = 4_000;
    private static final double THRESHOLD = 0.03;

    /** The log ratios of p50 in the rounds of A/A runs of tcp-nio and aeron-udp. */
    private static final double[] RECORDED = {
        0.0002, 0.0036, -0.0190, -0.0118, -0.0044, -0.0079, 0.0012, 0.0117, 0.0239, 0.0045, -0.0011, -0.0102, 0.0012,
        0.0015, -0.0046, -0.0145, 0.0088, 0.0064, 0.0108, 0.0045, -0.0165, -0.0126, 0.0371, -0.0189, -0.0122, -0.0135,
        0.0130, -0.0206, 0.0025, -0.0062, 0.0011, 0.0061, 0.0010, -0.0084, -0.0088, -0.0061, 0.0072, 0.0032, -0.0012,
        0.0093, 0.0101, -0.0098, 0.0124, -0.0081, -0.0020, 0.0190, -0.0077, 0.0047, -0.0007, -0.0049
    };

    private int roundsAtTimeLimit = Integer.MAX_VALUE;
    private final SplittableRandom random = new SplittableRandom(35);
    private final SequentialStoppingRule rule = new SequentialStoppingRule(0, RunChecks.DEFAULT);

    @Test
    void shouldKeepFalseVerdictsBelowFivePercentWithRecordedNoise() {
        double mean = Arrays.stream(RECORDED).average().orElseThrow();
        DoubleSupplier noise = () -> RECORDED[random.nextInt(RECORDED.length)] - mean;

        assertThat(fraction(noise, Verdict.WORSE, Verdict.BETTER)).isLessThan(0.05);
        assertThat(fraction(() -> Math.log1p(THRESHOLD) + noise.getAsDouble(), Verdict.EQUIVALENT))
                .isLessThan(0.05);
    }

    @Test
    void shouldKeepFalseVerdictsBelowFivePercentIfEveryLookIsUsed() {
        // With this much noise, no run stops early as equivalent.
        assertThat(fraction(() -> 0.3 * random.nextGaussian(), Verdict.WORSE, Verdict.BETTER))
                .isBetween(0.02, 0.05);
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 6, 8, 12, 20})
    void shouldSpendTheRemainingErrorRateAtTheTimeLimit(int rounds) {
        roundsAtTimeLimit = rounds;

        // The upper bound is 5% plus three standard errors of the simulation.
        assertThat(fraction(() -> 0.3 * random.nextGaussian(), Verdict.WORSE, Verdict.BETTER))
                .isBetween(0.03, 0.06);
    }

    @Test
    void shouldFindAFivePercentRegression() {
        assertThat(fraction(() -> Math.log(1.05) + 0.02 * random.nextGaussian(), Verdict.WORSE))
                .isGreaterThan(0.99);
    }

    private double fraction(DoubleSupplier logRatios, Verdict... verdicts) {
        int count = 0;
        for (int run = 0; run < RUNS; run++) {
            count += Arrays.asList(verdicts).contains(simulate(logRatios)) ? 1 : 0;
        }
        return (double) count / RUNS;
    }

    private Verdict simulate(DoubleSupplier logRatios) {
        double[] candidate = new double[30];
        Arrays.setAll(candidate, round -> Math.exp(logRatios.getAsDouble()));
        for (int look = rule.roundsAtNextLook(0); look > 0; look = rule.roundsAtNextLook(look)) {
            int rounds = Math.min(look, roundsAtTimeLimit);
            boolean isLast = rounds == roundsAtTimeLimit;
            double significance = rule.significance(isLast ? StoppingState.TIME_LIMIT : StoppingState.RUNNING, rounds);
            double[] baseline = new double[rounds];
            Arrays.fill(baseline, 1);
            RatioEstimate ratio = RatioEstimate.paired(baseline, Arrays.copyOf(candidate, rounds))
                    .withConfidence(1 - significance);
            Verdict verdict = Verdict.of(ratio, MetricDirection.LOWER, THRESHOLD);
            if (isLast || rule.isResolved(ratio, verdict, THRESHOLD)) {
                return verdict;
            }
        }
        return Verdict.INCONCLUSIVE;
    }
}
