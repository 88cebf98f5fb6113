package io.fizeau.results.compare;

/** How the two sides of a comparison were measured, which determines the unit of sampling. */
public enum ComparisonDesign {
    /** Interleaved: the fork is the sample, and the forks of one round are a pair. */
    PAIRED,
    /** Like {@link #PAIRED}, but with a data-dependent stopping rule; see {@link SequentialStoppingRule}. */
    SEQUENTIAL,
    /** Baseline and candidate each have several runs: the run is the sample. */
    RUNS,
    /**
     * Baseline and candidate were measured at different times, and at least one of them has only one run: there is
     * no verdict.
     */
    RUN_CONFOUNDED
}
