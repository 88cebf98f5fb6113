package io.fizeau.results.report;

import io.fizeau.results.metric.MetricValue;

/** How far a {@link ChartPoint} can be trusted. */
public enum PointKind {
    /** A value of an invalid row, drawn as a cross. */
    INVALID(0),
    /** A value without a reservation. */
    VALID(1),
    /** A percentile that the tables mark as uncertain, drawn hollow. Omitting it would hide the tail of the slower row. */
    UNCERTAIN(2),
    /** A value at a rate that a sweep did not sustain, drawn as a cross. It can be low if requests fail fast. */
    UNSUSTAINED(3);

    private final int code;

    PointKind(final int code) {
        this.code = code;
    }

    /** Returns the number by which {@code report.js} knows this kind. */
    int code() {
        return code;
    }

    static PointKind of(final MetricValue value, final boolean isValid) {
        if (!isValid) {
            return INVALID;
        }
        return value.isUncertain() && !value.isLowerBound() ? UNCERTAIN : VALID;
    }
}
