package io.fizeau.results.stats;

import org.apache.commons.statistics.distribution.BetaDistribution;

/**
 * A binomial proportion: k successes in n independent trials.
 *
 * @param successes k, from 0 to n.
 * @param trials n, which may be 0.
 */
public record Proportion(int successes, int trials) {
    private static final double TAIL_PROBABILITY = 0.025;

    /** Rejects a negative count and more successes than trials. */
    public Proportion {
        if (successes < 0 || trials < successes) {
            throw new IllegalArgumentException(successes + " of " + trials + ": requires 0 <= successes <= trials");
        }
    }

    /** Returns k / n, or NaN without trials. */
    public double fraction() {
        return trials == 0 ? Double.NaN : (double) successes / trials;
    }

    /**
     * Returns the lower limit of the 95% Clopper-Pearson interval: the 0.025 quantile of Beta(k, n - k + 1), or 0 if k
     * is 0.
     *
     * <p>Source: C. J. Clopper and E. S. Pearson, "The use of confidence or fiducial limits illustrated in the case of
     * the binomial", Biometrika 26 (1934). The interval is conservative: its coverage is at least 95%.
     */
    public double low() {
        return successes == 0
                ? 0
                : BetaDistribution.of(successes, trials - successes + 1.0)
                        .inverseCumulativeProbability(TAIL_PROBABILITY);
    }

    /** Returns the upper limit: the 0.975 quantile of Beta(k + 1, n - k), or 1 if k equals n. */
    public double high() {
        return successes == trials
                ? 1
                : BetaDistribution.of(successes + 1.0, trials - successes).inverseSurvivalProbability(TAIL_PROBABILITY);
    }
}
