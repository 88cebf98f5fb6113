package io.fizeau.results.report;

import io.fizeau.results.document.NumberFormats;
import java.math.BigDecimal;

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

    /** Formats a value of this unit for display. */
    String format(final double value) {
        return switch (this) {
            case TIME -> NumberFormats.duration(value);
            case COUNT -> NumberFormats.count(value);
            case PERCENT -> BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + " %";
            case MBIT, NUMBER -> NumberFormats.significant(value);
        };
    }
}
