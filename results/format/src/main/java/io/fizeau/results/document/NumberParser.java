package io.fizeau.results.document;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses numbers with units (see {@code docs/experiments.md}). A malformed value is NaN, and the caller checks the
 * range. Stateless.
 *
 * <p>This module cannot use {@code Quantity} of {@code core}. {@code ValueSyntaxTest} checks that the two agree.
 */
public final class NumberParser {
    private static final Pattern SYNTAX = Pattern.compile("(-?\\d{1,15}(?:\\.\\d{1,30})?)([a-z%]+)");
    /** Excludes what only Java takes for a number, such as {@code 3d}. */
    private static final Pattern COUNT = Pattern.compile("-?[\\d.]+([eE][-+]?\\d+)?[kKmM]?");

    private static final Map<String, Double> TIME_UNITS =
            Map.of("ns", 1.0, "us", 1e3, "ms", 1e6, "s", 1e9, "m", 60e9, "h", 3_600e9);
    private static final Map<String, Double> BIT_RATE_UNITS = Map.of("bit", 1.0, "kbit", 1e3, "mbit", 1e6, "gbit", 1e9);

    private NumberParser() {}

    /** Parses a percentage: {@code 2%} is 2. */
    public static double percent(final String text) {
        return parse(text, Map.of("%", 1.0));
    }

    /** Parses a duration such as {@code 1.5ms}. */
    public static double durationNs(final String text) {
        return parse(text.replaceFirst("[\u00b5\u03bc]", "u"), TIME_UNITS);
    }

    /** Parses a bit rate such as {@code 50mbit}. */
    public static double bitsPerSecond(final String text) {
        return parse(text.toLowerCase(Locale.ROOT), BIT_RATE_UNITS);
    }

    /** Parses a size with a binary suffix: {@code 64k} is 65,536. */
    public static double bytes(final String text) {
        return parse(text.matches("\\d+") ? text + 'b' : text, Map.of("b", 1.0, "k", 0x1p10, "m", 0x1p20, "g", 0x1p30));
    }

    /** Parses a count or a message rate: {@code 10k} is 10,000, and {@code 2M} is 2,000,000. */
    public static double count(final String text) {
        final String number = text.strip().toLowerCase(Locale.ROOT);
        final double factor = number.endsWith("k") ? 1e3 : number.endsWith("m") ? 1e6 : 1;
        try {
            // Decimal arithmetic gives 1.1k exactly the value of 1100.
            return factor == 1
                    ? Double.parseDouble(number)
                    : new BigDecimal(number.substring(0, number.length() - 1))
                            .multiply(BigDecimal.valueOf(factor))
                            .doubleValue();
        } catch (final NumberFormatException ignored) {
            return Double.NaN;
        }
    }

    /** Parses a count, a duration, a percentage or a bit rate; empty for any other text. {@code 2m} is a count. */
    public static Optional<ParsedNumber> any(final String text) {
        return Stream.of(
                        new ParsedNumber(COUNT.matcher(text).matches() ? count(text) : Double.NaN, ""),
                        new ParsedNumber(durationNs(text), "ns"),
                        new ParsedNumber(percent(text), "%"),
                        new ParsedNumber(bitsPerSecond(text), "bit/s"))
                .filter(number -> Double.isFinite(number.value()))
                .findFirst();
    }

    private static double parse(final String text, final Map<String, Double> units) {
        final Matcher matcher = SYNTAX.matcher(text);
        final Double factor = matcher.matches() ? units.get(matcher.group(2)) : null;
        return factor == null
                ? Double.NaN
                : new BigDecimal(matcher.group(1))
                        .multiply(BigDecimal.valueOf(factor))
                        .doubleValue();
    }
}
