package io.fizeau.results.run;

/** What a {@link Intervention} says about a diagnosis. */
public enum InterventionOutcome {
    /** The remedy helped significantly, which confirms the diagnosis. */
    GAIN,
    /** The confidence interval excludes a gain that matters. */
    NO_GAIN,
    /** The interval is too wide, or a row is invalid. */
    UNDECIDED,
    /** The setting did not help, but it does not relieve the diagnosed bottleneck either. */
    UNRELATED
}
