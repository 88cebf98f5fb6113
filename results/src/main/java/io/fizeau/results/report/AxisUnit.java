package io.fizeau.results.report;

/** The unit of a chart axis. */
enum AxisUnit {
    /** Nanoseconds, displayed in a unit that suits the magnitude. */
    TIME,
    /** A rate or count. */
    COUNT,
    /** Megabits per second. */
    MBIT,
    /** Percent. */
    PERCENT,
    /** A plain number. */
    NUMBER;
}
