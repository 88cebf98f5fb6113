package io.fizeau.transports.link.model;

import io.fizeau.core.error.TransportException;

/** Validates model parameters. */
final class RangeChecks {
    private RangeChecks() {}

    /** Checks that a value is in [0, 1]. */
    static void checkProbability(final String name, final double value) {
        checkInRange(name, value, 0, 1);
    }

    /** Checks that a value is finite and at least {@code min}. */
    static void checkAtLeast(final String name, final double value, final double min) {
        checkInRange(name, value, min, Double.MAX_VALUE);
    }

    /** Checks that a value is in [min, max]. NaN is rejected. */
    static void checkInRange(final String name, final double value, final double min, final double max) {
        if (!(value >= min && value <= max)) {
            throw TransportException.badRequest(name + "=" + value + " must be "
                    + (max == Double.MAX_VALUE ? "at least " + min : "from " + min + " to " + max));
        }
    }
}
