package io.fizeau.results.choose;

/** Whether a transport meets the requirements. The constants are in ranking order. */
enum AssessmentVerdict {
    /** Every fork reached the rate and met all limits. */
    MEETS,
    /** The measurements are inconclusive. */
    UNKNOWN,
    /** The candidate lacks a capability, or every fork missed the rate or a limit. */
    FAILS
}
