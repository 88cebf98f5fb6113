package io.fizeau.bench.coordinator.sweep;

import java.util.Locale;

/** The outcome of one sweep step. */
enum StepOutcome {
    /** The rate was sustained and every SLO was met. */
    PASS,
    /** The rate was not sustained, or an SLO was violated. */
    FAIL,
    /** A percentile has too few samples for a decision. */
    INCONCLUSIVE;

    /** Returns the name used in a fork's notes. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
