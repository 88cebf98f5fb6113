package io.fizeau.results.compare;

/** The outcome of a {@link RegressionGate}, or of one of its comparisons. */
public enum GateOutcome {
    /** The one-sided confidence bounds exclude a regression beyond the threshold. */
    PASSED,
    /** A confidence interval lies wholly beyond the threshold, or a fork of the candidate failed. */
    REGRESSED,
    /** A regression was neither shown nor excluded. */
    UNDECIDED,
    /** No benchmark of a jar needed a measurement. Only a whole gate has this outcome. */
    SKIPPED
}
