package io.fizeau.results.table;

import java.util.Locale;

/** Whether the forks at one rate of a sweep sustained it. */
public enum RateOutcome {
    /** All forks sustained it. */
    PASS,
    /** No fork sustained it. */
    FAIL,
    /** Some forks sustained it and others did not. */
    INCONSISTENT,
    /** Forks had too few samples for a decision. */
    INCONCLUSIVE;

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
