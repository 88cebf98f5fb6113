package io.fizeau.results.table;

import java.util.Locale;

/** The outcome at one offered rate of a sweep: whether the forks sustained that rate. */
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
