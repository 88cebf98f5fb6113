package io.fizeau.results.artifact;

import java.util.Locale;

/** The measurement effort for the reference runs. */
public enum ArtifactProfile {
    /** Sufficient for every claim, but few forks give wide confidence intervals. */
    SHORT,
    /** Several hours: the same runs with 15 rounds. */
    FULL;

    /** Returns the name used on the command line and in {@code plan.json}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
