package io.fizeau.results.validity;

/** The consequence of a finding. */
public enum FindingSeverity {
    /** The row stays valid. */
    WARNING,
    /** The row is shown but excluded from comparisons. */
    INVALID
}
