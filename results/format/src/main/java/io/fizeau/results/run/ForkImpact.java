package io.fizeau.results.run;

/** What a {@link ForkFinding} means for the fork's row. */
public enum ForkImpact {
    /** The row stays valid. */
    WARNING,
    /** The fork's values are misleading. The row is invalid, unless so few forks are affected that the host may be the cause. */
    DISTORTION,
    /** The fork ended before its value was known, and the other forks alone would be biased. One such fork invalidates the row. */
    CENSORED,
    /** A guarantee was violated, as by corruption or a lost write. One such fork invalidates the row, and is never discarded. */
    VIOLATION
}
