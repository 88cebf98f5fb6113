package io.fizeau.results.compare;

/** The outcome of a {@link RegressionGate}. */
public enum GateOutcome {
    /** Every comparison was tested, and none is significantly worse than its baseline. */
    PASSED,
    /** At least one comparison is significantly worse than its baseline. */
    REGRESSED,
    /** No regression was found, but a comparison could not be tested, or nothing was compared. */
    UNDECIDED
}
