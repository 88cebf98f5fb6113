package io.fizeau.bench.coordinator.sweep;

import io.fizeau.results.slo.SloCause;
import io.fizeau.results.slo.SloCheck;
import java.util.Locale;

/** The outcome of one sweep step. */
enum StepOutcome {
    /** The rate was sustained and every SLO was met. */
    PASS,
    /** The rate was not sustained, or an SLO was violated. */
    FAIL,
    /** The measurements support neither. */
    INCONCLUSIVE;

    /** The search cannot go beyond a rate whose fork failed, although that row is invalid. */
    static StepOutcome of(final SloCheck check) {
        return switch (check.verdict()) {
            case MEETS -> PASS;
            case FAILS -> FAIL;
            case UNDECIDED -> check.cause() == SloCause.FAILED_FORK ? FAIL : INCONCLUSIVE;
        };
    }

    /** Returns the name used in a fork's notes. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
