package io.fizeau.results.compare;

import io.fizeau.results.stats.RatioEstimate;

/** How the two sides of a comparison were measured, which determines the unit of sampling and the confidence level. */
public enum ComparisonDesign {
    /** Interleaved: the fork is the sample, and the forks of one round are a pair. */
    PAIRED,
    /** Like {@link #PAIRED}, but with a data-dependent stopping rule; see {@link SequentialStoppingRule}. */
    SEQUENTIAL,
    /** Baseline and candidate each have several runs: the run is the sample. */
    SESSIONS,
    /**
     * Baseline and candidate were measured at different times, and at least one of them has only one run: there is
     * no verdict.
     */
    SESSION_CONFOUNDED;

    /** The confidence level at each interim analysis of a sequential run. */
    private static final double SEQUENTIAL_CONFIDENCE = 0.99;

    /**
     * Returns the confidence level of the intervals. Its complement is the significance level after Holm's correction.
     */
    public double confidence() {
        return this == SEQUENTIAL ? SEQUENTIAL_CONFIDENCE : RatioEstimate.CONFIDENCE;
    }

    /** Returns the heading of a column of intervals, such as {@code 95% CI}. */
    public String intervalHeading() {
        return Math.round(100 * confidence()) + "% CI";
    }

    double significance() {
        return Math.round(100 * (1 - confidence())) / 100.0;
    }
}
