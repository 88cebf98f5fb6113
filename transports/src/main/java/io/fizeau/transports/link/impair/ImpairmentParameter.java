package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A name=value parameter of the text form, with parsers and formatters for its units. */
record ImpairmentParameter(String name, String value) {
    /** The per-direction parameters in canonical order. */
    static final List<String> PARAMETER_NAMES = List.of(
            "loss",
            "burst",
            "gilbert",
            "drops",
            "blackout",
            "delay",
            "jitter",
            "reorder",
            "distance",
            "hold",
            "duplicate",
            "corrupt",
            "rate",
            "queue");

    /** The suffix of every parse error. */
    static final String KNOWN_PARAMETERS_HINT = "; the parameters are " + String.join(", ", PARAMETER_NAMES)
            + " (prefix up. or down. for one direction)" + ", pairs, seed, or none alone";

    private static final Pattern NUMBER_AND_UNIT = Pattern.compile("(-?\\d{1,15}(?:\\.\\d{1,30})?)([a-z%]*)");

    private static final Map<String, Long> TIME_UNITS =
            Map.of("s", 1_000_000_000L, "ms", 1_000_000L, "us", 1_000L, "ns", 1L);
    private static final Map<String, Long> RATE_UNITS =
            Map.of("gbit", 1_000_000_000L, "mbit", 1_000_000L, "kbit", 1_000L, "bit", 1L);
    private static final Map<String, Long> SIZE_UNITS = Map.of("m", 1L << 20, "k", 1L << 10, "", 1L);
    private static final long PPM_PER_PERCENT = 10_000;

    /** Returns a one-line error that names this parameter, the reason and the known parameters. */
    TransportException invalid(final String reason) {
        return TransportException.badRequest(this + " " + reason + KNOWN_PARAMETERS_HINT);
    }

    /** Returns a one-line error with a cause. */
    TransportException invalid(final String reason, final Throwable cause) {
        return TransportException.badRequest(this + " " + reason + KNOWN_PARAMETERS_HINT, cause);
    }

    @Override
    public String toString() {
        return name + "=" + value;
    }

    boolean isTime() {
        final Matcher matcher = NUMBER_AND_UNIT.matcher(value);
        return matcher.matches() && TIME_UNITS.containsKey(matcher.group(2));
    }

    int ppm(final int max) {
        return (int) number(
                Map.of("%", PPM_PER_PERCENT),
                0,
                max,
                ImpairmentParameter::percentText,
                "is not a percentage in steps of 0.0001%, such as 1% or 0.1%");
    }

    long timeNs(final long min, final long max) {
        return number(
                TIME_UNITS,
                min,
                max,
                ImpairmentParameter::timeText,
                "is not a duration in whole ns: use ns, us, ms or s, such as 5ms");
    }

    long bitsPerSecond(final long min, final long max) {
        return number(
                RATE_UNITS,
                min,
                max,
                ImpairmentParameter::rateText,
                "is not a rate: use bit, kbit, mbit or gbit, such as 50mbit");
    }

    long bytes(final long min, final long max) {
        return number(
                SIZE_UNITS, min, max, ImpairmentParameter::sizeText, "is not a size in bytes, such as 64k or 65536");
    }

    long integer(final long min, final long max) {
        return number(Map.of("", 1L), min, max, Long::toString, "is not an integer");
    }

    /** Parses a decimal number within inclusive bounds. */
    double decimal(final double min, final double max) {
        final Matcher matcher = NUMBER_AND_UNIT.matcher(value);
        if (!matcher.matches() || !matcher.group(2).isEmpty()) {
            throw invalid("is not a number");
        }
        final double number = Double.parseDouble(value);
        if (number < min || number > max) {
            throw invalid("must be from " + decimalText(min) + " to " + decimalText(max));
        }
        return number;
    }

    private long number(
            final Map<String, Long> units,
            final long min,
            final long max,
            final LongFunction<String> formatter,
            final String reason) {
        final Matcher matcher = NUMBER_AND_UNIT.matcher(value);
        final Long unit = matcher.matches() ? units.get(matcher.group(2)) : null;
        if (unit == null) {
            throw invalid(reason);
        }
        final BigDecimal number = new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(unit));
        if (number.compareTo(BigDecimal.valueOf(min)) < 0 || number.compareTo(BigDecimal.valueOf(max)) > 0) {
            throw invalid("must be from " + formatter.apply(min) + " to " + formatter.apply(max));
        }
        if (number.stripTrailingZeros().scale() > 0) {
            throw invalid(reason);
        }
        return number.longValue();
    }

    static String percentText(final long ppm) {
        return BigDecimal.valueOf(ppm, 4).stripTrailingZeros().toPlainString() + "%";
    }

    static String timeText(final long ns) {
        return formatInLargestUnit(ns, TIME_UNITS, "s", "ms", "us", "ns");
    }

    static String rateText(final long bitsPerSecond) {
        return formatInLargestUnit(bitsPerSecond, RATE_UNITS, "gbit", "mbit", "kbit", "bit");
    }

    static String sizeText(final long bytes) {
        return formatInLargestUnit(bytes, SIZE_UNITS, "m", "k", "");
    }

    /** Formats the value in the first unit that divides it. The last unit must be 1. */
    private static String formatInLargestUnit(final long value, final Map<String, Long> units, final String... names) {
        int i = 0;
        while (value % units.getOrDefault(names[i], 1L) != 0) {
            i++;
        }
        return value / units.getOrDefault(names[i], 1L) + names[i];
    }

    static String decimalText(final double number) {
        return new BigDecimal(Double.toString(number)).stripTrailingZeros().toPlainString();
    }
}
