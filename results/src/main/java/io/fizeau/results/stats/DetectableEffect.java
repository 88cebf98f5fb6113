package io.fizeau.results.stats;

import org.apache.commons.statistics.distribution.TDistribution;

/** The minimum detectable effect of a comparison. Stateless. */
public final class DetectableEffect {
    /** The statistical power. */
    public static final double POWER = 0.80;
    /** The two-sided significance level. */
    public static final double SIGNIFICANCE = 0.05;

    private DetectableEffect() {}

    /**
     * Returns the minimum detectable effect of any t test: exp((t(1 - 0.025/m, &nu;) + t(0.80, &nu;)) &middot; e) - 1.
     * It uses the Bonferroni level.
     *
     * <p>Source: H. S. Bloom, "Minimum detectable effects: a simple way to report the statistical power of experimental
     * designs", Evaluation Review 19 (1995). The sum of two central t quantiles approximates the noncentral t quantile,
     * within 5% for six or more pairs.
     *
     * @param standardError e, the standard error of the log ratio.
     * @param degreesOfFreedom &nu;.
     * @param comparisonCount m, at least 1.
     * @return the effect as a fraction of the smaller side; NaN without a standard error.
     */
    public static double ofStandardError(
            final double standardError, final double degreesOfFreedom, final int comparisonCount) {
        return oneSided(standardError, degreesOfFreedom, SIGNIFICANCE / 2 / Math.max(1, comparisonCount));
    }

    /** Returns the same for a one-sided test at the given significance level. */
    public static double oneSided(final double standardError, final double degreesOfFreedom, final double alpha) {
        if (Double.isNaN(standardError) || !(degreesOfFreedom > 0)) {
            return Double.NaN;
        }
        final TDistribution t = TDistribution.of(degreesOfFreedom);
        final double quantiles = t.inverseSurvivalProbability(alpha) + t.inverseSurvivalProbability(1 - POWER);
        return Math.expm1(quantiles * standardError);
    }
}
