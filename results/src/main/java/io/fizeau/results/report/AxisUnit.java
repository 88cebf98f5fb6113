package io.fizeau.results.report;

import io.fizeau.results.document.NumberFormats;

/** The unit of a chart axis. */
public enum AxisUnit {
    /** Nanoseconds, displayed in a unit that suits the magnitude. */
    TIME,
    /** A count per second. */
    COUNT,
    /** Bytes. */
    BYTES,
    /** Megabits per second. */
    MBIT,
    /** Percent. */
    PERCENT,
    /** A ratio of two values. */
    RATIO,
    /** A plain number. */
    NUMBER;

    /** Returns a round value with its unit, and without trailing zeros. */
    String tickLabel(final double value) {
        final String number = Math.abs(value) >= 1000 ? NumberFormats.count(value) : NumberFormats.significant(value);
        final String text = switch (this) {
            case TIME -> NumberFormats.duration(value);
            case COUNT -> number + "/s";
            case BYTES -> number + " B";
            case MBIT -> number + " Mbit/s";
            case PERCENT -> number + '%';
            case RATIO, NUMBER -> number;
        };
        return value == 0 ? "0" : text.replaceFirst("(\\.\\d*?)0+(?!\\d)", "$1").replaceFirst("\\.(?!\\d)", "");
    }
}
