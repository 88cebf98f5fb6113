package io.fizeau.bench.coordinator.sweep;

import java.math.BigDecimal;
import java.util.Locale;

/** Number formatting for the progress output of a sweep. */
final class SweepFormat {
    private SweepFormat() {}

    static String duration(final long ns) {
        if (ns < 1_000) {
            return String.format(Locale.ROOT, "%d ns", ns);
        }
        return ns < 1e6
                ? String.format(Locale.ROOT, "%.1f us", ns / 1e3)
                : String.format(Locale.ROOT, "%.1f ms", ns / 1e6);
    }

    /** Formats a number without exponent or trailing zeros; also used for the {@code rate} parameter. */
    static String plain(final double number) {
        return BigDecimal.valueOf(number).stripTrailingZeros().toPlainString();
    }
}
