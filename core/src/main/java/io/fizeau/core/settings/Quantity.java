package io.fizeau.core.settings;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The kinds of values that consist of a decimal number and a unit, with their parser and their canonical text (see
 * {@code docs/experiments.md}). Thread-safe.
 */
@SuppressWarnings("ImmutableEnumChecker") // the maps are from Map.of
public enum Quantity {
    /** A number without a unit. */
    NUMBER(Map.of("", 1L), Map.of()),
    /** A percentage. Its base unit is 1%. */
    PERCENTAGE(Map.of("%", 1L), Map.of()),
    /** A duration. Its base unit is 1 ns. A micro sign may replace the {@code u}. */
    DURATION(
            Map.of("ns", 1L, "us", 1_000L, "ms", 1_000_000L, "s", 1_000_000_000L),
            Map.of("m", 60_000_000_000L, "h", 3_600_000_000_000L)),
    /** A size. Its base unit is 1 byte, and its units are case-insensitive. */
    BYTE_SIZE(
            Map.of("", 1L, "k", 1L << 10, "m", 1L << 20),
            Map.of("b", 1L, "kib", 1L << 10, "mib", 1L << 20, "g", 1L << 30, "gib", 1L << 30)),
    /** A bit rate. Its base unit is 1 bit/s, and its units are case-insensitive. */
    BIT_RATE(Map.of("bit", 1L, "kbit", 1_000L, "mbit", 1_000_000L, "gbit", 1_000_000_000L), Map.of());

    private static final Pattern SYNTAX = Pattern.compile("(-?\\d{1,15}(?:\\.\\d{1,30})?)([a-zA-Z%]*)");

    private final Map<String, Long> canonicalUnits;
    private final Map<String, Long> inputOnlyUnits;

    Quantity(final Map<String, Long> canonicalUnits, final Map<String, Long> inputOnlyUnits) {
        this.canonicalUnits = canonicalUnits;
        this.inputOnlyUnits = inputOnlyUnits;
    }

    /** Returns the exact value in base units, which may be negative, or empty if the text is malformed. */
    public Optional<BigDecimal> parse(final String text) {
        final Matcher matcher = SYNTAX.matcher(text.replaceFirst("[\u00b5\u03bc]", "u"));
        if (!matcher.matches()) {
            return Optional.empty();
        }
        final String unit =
                this == BYTE_SIZE || this == BIT_RATE ? matcher.group(2).toLowerCase(Locale.ROOT) : matcher.group(2);
        final Long factor = canonicalUnits.containsKey(unit) ? canonicalUnits.get(unit) : inputOnlyUnits.get(unit);
        return factor == null
                ? Optional.empty()
                : Optional.of(new BigDecimal(matcher.group(1)).multiply(BigDecimal.valueOf(factor)));
    }

    /** Returns the value in base units, or empty if the text is malformed or the value is not exactly a {@code long}. */
    public Optional<Long> parseLong(final String text) {
        return parse(text)
                .filter(value -> value.compareTo(BigDecimal.valueOf(value.longValue())) == 0)
                .map(BigDecimal::longValue);
    }

    /** Returns the canonical text of a whole number of base units. */
    public String format(final long value) {
        return format(BigDecimal.valueOf(value));
    }

    /** Returns the canonical text of a value: in the largest canonical unit that divides it, or else in base units. */
    public String format(final BigDecimal value) {
        String unit = "";
        long factor = 0;
        for (final Map.Entry<String, Long> candidate : canonicalUnits.entrySet()) {
            final long size = candidate.getValue();
            if (size > factor
                    && (size == 1 || value.remainder(BigDecimal.valueOf(size)).signum() == 0)) {
                unit = candidate.getKey();
                factor = size;
            }
        }
        return value.divide(BigDecimal.valueOf(factor)).stripTrailingZeros().toPlainString() + unit;
    }
}
