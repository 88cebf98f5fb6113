package io.fizeau.results.choose;

/** The result, in ranking order. */
public enum AssessmentVerdict {
    /** Every fork reached the rate and met all limits. */
    MEETS,
    /** The measurements are inconclusive. */
    UNKNOWN,
    /** The candidate lacks a capability, or every fork missed the rate or a limit. */
    FAILS
}
