package io.fizeau.results.report;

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
}
