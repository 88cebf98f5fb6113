package io.fizeau.results.document;

import io.fizeau.results.stats.Summary;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * Formats numbers for display: three significant digits, a unit scaled to the magnitude, and a dash for a missing
 * value.
 */
public final class NumberFormats {
    private static final double MIN_DISPLAYED_RATIO = 0.001;
    private static final int MAX_DISPLAYED_VALUE = 999;
    private static final long MAX_DISPLAYED_SECONDS = 120;
    private static final int MIN_DISPLAYED_HOURS = 5;
    private static final int KIB = 1 << 10;
    private static final int MIB = 1 << 20;
    /** The time units in ascending order, each 1000 times the previous one. */
    private static final List<String> TIME_UNITS = List.of("ns", "us", "ms", "s");
    /** The placeholder for a missing value. */
    public static final String NONE = "-";

    private NumberFormats() {}

    /** Formats a duration with its unit: {@code 118 ns}, {@code 8.31 us}, {@code 1.25 ms}. */
    public static String duration(final double ns) {
        if (!Double.isFinite(ns)) {
            return NONE;
        }
        final int unitIndex = unitIndex(ns);
        return significant(ns / Math.pow(1e3, unitIndex)) + ' ' + TIME_UNITS.get(unitIndex);
    }

    /**
     * Formats the minimum and max in the unit that {@link #duration} uses for the median. Returns an empty string for fewer
     * than two values.
     */
    public static String durationRange(final Summary ns) {
        if (ns.count() < 2) {
            return "";
        }
        final double unitNs = Math.pow(1e3, unitIndex(ns.median()));
        // A preempted fork can be 1000 times slower. The maximum then gets its own unit, because 7.37-31700 is hard to
        // read.
        return significant(ns.min() / unitNs)
                + '-'
                + (ns.max() / unitNs < 10_000
                        ? significant(ns.max() / unitNs)
                        : duration(ns.max()).replace(" ", ""));
    }

    /** Formats the expected or elapsed time of a run in whole seconds, minutes or hours: {@code 90 s}, {@code 5 min}, {@code 9 h}. */
    public static String estimate(final Duration time) {
        final long seconds = Math.max(0, time.toSeconds());
        if (time.toHours() >= MIN_DISPLAYED_HOURS) {
            return time.plusMinutes(30).toHours() + " h";
        }
        return seconds < MAX_DISPLAYED_SECONDS ? seconds + " s" : (seconds + 30) / 60 + " min";
    }

    /** Formats a size exactly, in the largest unit that divides it: {@code 1500 B}, {@code 4 KiB}, {@code 16 MiB}. */
    public static String bytes(final long bytes) {
        if (bytes == 0 || bytes % KIB != 0) {
            return bytes + " B";
        }
        return bytes % MIB == 0 ? bytes / MIB + " MiB" : bytes / KIB + " KiB";
    }

    /** Formats a number exactly, without an exponent or trailing zeros: {@code 99.9}, {@code 20000000}, {@code NaN}. */
    public static String plain(final double number) {
        return Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : Double.toString(number);
    }

    /** Formats an offered rate with up to four digits, because the rates of a sweep differ by only a few percent. */
    public static String rate(final double perSecond) {
        if (!Double.isFinite(perSecond)) {
            return NONE;
        }
        final double scaled = perSecond >= 1e6 ? perSecond / 1e6 : perSecond >= 1e4 ? perSecond / 1e3 : perSecond;
        final String unit = perSecond >= 1e6 ? "M" : perSecond >= 1e4 ? "k" : "";
        return plain(new BigDecimal(scaled).round(new MathContext(4)).doubleValue()) + unit;
    }

    /** Formats a count or rate with an SI suffix: {@code 950}, {@code 203k}, {@code 88.1M}. */
    public static String count(final double count) {
        if (!Double.isFinite(count)) {
            return NONE;
        }
        final double rounded = rounded(count).doubleValue();
        if (rounded >= 1e9) {
            return significant(count / 1e9) + 'G';
        }
        if (rounded >= 1e6) {
            return significant(count / 1e6) + 'M';
        }
        return rounded >= 1e4 ? significant(count / 1e3) + 'k' : significant(count);
    }

    /** Returns the count followed by the singular or plural noun: {@code 1 round}, {@code 3 rounds}. */
    public static String pluralize(final long count, final String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    /** Formats the minimum and max like {@link #count}. Returns an empty string for fewer than two values. */
    public static String countRange(final Summary counts) {
        return counts.count() < 2 ? "" : count(counts.min()) + '-' + count(counts.max());
    }

    /**
     * Formats bytes allocated per operation. Values below 10 have two decimals, to distinguish a leak from background
     * allocation.
     */
    public static String bytesPerOp(final double bytes) {
        if (!Double.isFinite(bytes)) {
            return NONE;
        }
        if (bytes < 10) {
            final String text = String.format(Locale.ROOT, "%.2f", bytes);
            return text.equals("0.00") || text.equals("-0.00") ? "0" : text;
        }
        return Long.toString(Math.round(bytes));
    }

    /** Formats a value with three significant digits and no exponent: {@code 0.0181}, {@code 8.30}, {@code 2820}. */
    public static String significant(final double value) {
        if (!Double.isFinite(value)) {
            return NONE;
        }
        if (value == 0) {
            return "0";
        }
        final BigDecimal rounded = rounded(value);
        // Pad to three digits (8.3 becomes 8.30), but add no decimals to larger values (2820).
        final int integerDigits = rounded.precision() - rounded.scale();
        return rounded.setScale(Math.max(0, 3 - integerDigits), RoundingMode.HALF_UP)
                .toPlainString();
    }

    /** Formats a value with the number of decimal places that {@link #significant} uses for the reference value. */
    public static String withPrecisionOf(final double value, final double reference) {
        if (!Double.isFinite(value) || !(reference > 0)) {
            return NONE;
        }
        final String text = significant(reference);
        final int decimalPointIndex = text.indexOf('.');
        return BigDecimal.valueOf(value)
                .setScale(decimalPointIndex < 0 ? 0 : text.length() - decimalPointIndex - 1, RoundingMode.HALF_UP)
                .toPlainString();
    }

    /**
     * Formats the confidence interval of a ratio with the precision of the ratio, such as {@code 0.712-1.119}. Extreme
     * limits are clamped to {@code <0.001} and, unless the ratio exceeds it too, to {@code >999}.
     */
    public static String interval(final double low, final double high, final double ratio) {
        final String lower =
                low > 0 && low < MIN_DISPLAYED_RATIO ? "<" + MIN_DISPLAYED_RATIO : withPrecisionOf(low, ratio);
        final boolean isClamped = high > MAX_DISPLAYED_VALUE && ratio <= MAX_DISPLAYED_VALUE;
        return lower + '-' + (isClamped ? ">" + MAX_DISPLAYED_VALUE : withPrecisionOf(high, ratio));
    }

    /** Formats a fraction as a percentage, such as {@code 2.4 %} or {@code 12 %}, clamped to {@code >999 %}. */
    public static String percent(final double fraction) {
        if (!Double.isFinite(fraction)) {
            return NONE;
        }
        final double percent = fraction * 100;
        if (percent > MAX_DISPLAYED_VALUE) {
            return ">" + MAX_DISPLAYED_VALUE + " %";
        }
        return String.format(Locale.ROOT, percent < 9.95 ? "%.1f %%" : "%.0f %%", percent);
    }

    private static BigDecimal rounded(final double value) {
        return BigDecimal.valueOf(value).round(new MathContext(3, RoundingMode.HALF_UP));
    }

    /**
     * Returns the index into {@link #TIME_UNITS}. Uses the rounded value, so that 999.6 ns is not printed as 1000 ns.
     */
    private static int unitIndex(final double ns) {
        final double rounded = ns == 0 ? 0 : rounded(Math.abs(ns)).doubleValue();
        return rounded < 1e3 ? 0 : rounded < 1e6 ? 1 : rounded < 1e9 ? 2 : 3;
    }
}
