package io.fizeau.core.settings;

import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A typed option of a transport or layer, with its name, default and valid range. Immutable and thread-safe.
 *
 * <p>Declare each option as a constant and read it with {@link Settings#get(Option)}. The option is the only place that
 * defines the default. An option's name is used in specs, and its description is shown by {@code fizeau list}.
 *
 * @param <T> the value type.
 */
public final class Option<T> {
    private static final Pattern NAME_PATTERN = Pattern.compile("[a-z][a-zA-Z0-9]*");

    private final String name;
    private final T defaultValue;
    private final String allowedValues;
    private final String description;
    private final Function<String, T> parser;
    private final Map<Relief, Optional<T>> remedies; // empty stands for a larger value
    private final boolean describesServer;
    private final boolean differsWhenUnset;

    private Option(
            final String name,
            final T defaultValue,
            final String allowedValues,
            final String description,
            final Function<String, T> parser) {
        this(name, defaultValue, allowedValues, description, parser, Map.of(), false, false);
    }

    private Option(
            final String name,
            final T defaultValue,
            final String allowedValues,
            final String description,
            final Function<String, T> parser,
            final Map<Relief, Optional<T>> remedies,
            final boolean describesServer,
            final boolean differsWhenUnset) {
        if (!NAME_PATTERN.matcher(name).matches()) {
            throw new IllegalArgumentException("option name '" + name + "' is not of the form " + NAME_PATTERN);
        }
        this.name = name;
        this.defaultValue = Objects.requireNonNull(defaultValue, "defaultValue");
        this.allowedValues = allowedValues;
        this.description = description;
        this.parser = parser;
        this.remedies = Map.copyOf(remedies);
        this.describesServer = describesServer;
        this.differsWhenUnset = differsWhenUnset;
    }

    /**
     * Creates an integer option.
     *
     * @param min the minimum value, inclusive.
     * @param max the maximum value, inclusive.
     * @param description one phrase that includes the unit.
     */
    public static Option<Integer> integer(
            final String name, final int defaultValue, final int min, final int max, final String description) {
        return new Option<>(name, defaultValue, min + " to " + max, description, text ->
                (int) checkRange(Long.parseLong(text), min, max));
    }

    /**
     * Creates an option for a size in bytes. Values may have the suffix k, m or g, for powers of 1024.
     *
     * @param minBytes the minimum value, inclusive.
     * @param maxBytes the maximum value, inclusive.
     */
    public static Option<Integer> bytes(
            final String name,
            final int defaultBytes,
            final int minBytes,
            final int maxBytes,
            final String description) {
        return new Option<>(
                name,
                defaultBytes,
                minBytes + " to " + maxBytes + " bytes, k, m and g allowed",
                description,
                new SizeParser(minBytes, maxBytes));
    }

    /**
     * Creates a duration option. Values have the unit ns, us, ms, s, m or h.
     *
     * @param min the minimum value, inclusive.
     * @param max the maximum value, inclusive.
     */
    public static Option<Duration> duration(
            final String name,
            final Duration defaultValue,
            final Duration min,
            final Duration max,
            final String description) {
        return new Option<>(
                name,
                defaultValue,
                format(min) + " to " + format(max),
                description,
                text -> Duration.ofNanos(
                        checkRange(parseQuantity(Quantity.DURATION, text), min.toNanos(), max.toNanos())));
    }

    /**
     * Creates an enum option. Values are the names of the constants in lower case, with hyphens for underscores.
     *
     * @param <E> the enum type.
     */
    public static <E extends Enum<E>> Option<E> choice(
            final String name, final Class<E> type, final E defaultValue, final String description) {
        final E[] constants = Objects.requireNonNull(type.getEnumConstants(), "not an enum");
        final String constantNames = String.join(
                ", ", Arrays.stream(constants).map(Option::toOptionValue).toList());
        return new Option<>(
                name,
                defaultValue,
                constantNames,
                description,
                text -> Stream.of(constants)
                        .filter(constant -> toOptionValue(constant).equals(text))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("not a known value")));
    }

    /** Creates a boolean option, whose values are {@code true} and {@code false}. */
    public static Option<Boolean> flag(final String name, final boolean defaultValue, final String description) {
        return new Option<>(name, defaultValue, "true, false", description, text -> switch (text) {
            case "true" -> true;
            case "false" -> false;
            default -> throw new IllegalArgumentException("neither true nor false");
        });
    }

    /**
     * Creates a string option, such as a directory. Reserved characters must be percent-encoded in a spec.
     *
     * @param defaultValue the default, which is often empty to mean "not set".
     */
    public static Option<String> text(final String name, final String defaultValue, final String description) {
        return new Option<>(name, defaultValue, "any text", description, Function.identity());
    }

    /** Returns a copy which declares that a larger value relieves a bottleneck. It must be an integer or a size. */
    public Option<T> relieving(final Relief relief) {
        if (!(defaultValue instanceof Integer)) {
            throw new IllegalArgumentException(
                    "option " + name + " is not a number: name the value that relieves " + relief);
        }
        return withRemedy(relief, Optional.empty());
    }

    /** Returns a copy which declares that a value relieves a bottleneck. */
    public Option<T> relieving(final Relief relief, final T value) {
        return withRemedy(relief, Optional.of(value));
    }

    private Option<T> withRemedy(final Relief relief, final Optional<T> value) {
        final Map<Relief, Optional<T>> all = new HashMap<>(remedies);
        all.put(relief, value);
        return new Option<>(
                name, defaultValue, allowedValues, description, parser, all, describesServer, differsWhenUnset);
    }

    /**
     * Returns a copy which declares that the option describes the server or the request, and not the client.
     * Specs that differ only in such options count as one transport: they share a name and a TCK result.
     */
    public Option<T> describingServer() {
        return new Option<>(name, defaultValue, allowedValues, description, parser, remedies, true, differsWhenUnset);
    }

    /** Returns whether the option was declared with {@link #describingServer()}. */
    public boolean describesServer() {
        return describesServer;
    }

    /**
     * Returns a copy which declares that no value has the effect of leaving the option unset, as for a window that is then auto-tuned.
     * The baseline of a tuning leaves it unset.
     */
    public Option<T> differingWhenUnset() {
        return new Option<>(name, defaultValue, allowedValues, description, parser, remedies, describesServer, true);
    }

    /** Returns whether the option was declared with {@link #differingWhenUnset()}. */
    public boolean differsWhenUnset() {
        return differsWhenUnset;
    }

    /**
     * Returns the value that relieves a bottleneck, in spec syntax. It is empty if this option does not relieve it, already has that value,
     * or is 0. It may exceed the option's range.
     *
     * @param currentText the effective value.
     * @param factor by how much a number grows.
     */
    public Optional<String> remedy(final Relief relief, final String currentText, final int factor) {
        if (!relieves(relief)) {
            return Optional.empty();
        }
        final Optional<T> value = remedies.getOrDefault(relief, Optional.empty());
        final T current = parse(currentText);
        if (value.isEmpty() && current instanceof Integer number && number > 0) {
            final long larger = (long) number * factor;
            return Optional.of(
                    parser instanceof SizeParser ? Quantity.BYTE_SIZE.format(larger) : Long.toString(larger));
        }
        return value.filter(remedy -> !remedy.equals(current)).map(Option::format);
    }

    /** Returns whether this option can relieve a bottleneck. */
    public boolean relieves(final Relief relief) {
        return remedies.containsKey(relief);
    }

    /**
     * Parses and validates a value.
     *
     * @throws TransportException if the value is malformed or out of range.
     */
    public T parse(final String text) {
        try {
            return parser.apply(text);
        } catch (final IllegalArgumentException e) {
            throw TransportException.badRequest(
                    "option " + name + "=" + text + " is not allowed: it takes " + allowedValues, e);
        }
    }

    /** Returns the name used in specs, which starts with a lower-case letter and consists of letters and digits. */
    public String name() {
        return name;
    }

    /** Returns the default value. */
    public T defaultValue() {
        return defaultValue;
    }

    /** Returns the default value in spec syntax. */
    public String defaultText() {
        return format(defaultValue);
    }

    /** Returns a description of the valid values, such as {@code 1 to 64} or {@code spin, yield}. */
    public String allowedValues() {
        return allowedValues;
    }

    /** Returns the values of an enum or boolean option in spec syntax, or an empty list for other types. */
    public List<String> choices() {
        if (defaultValue instanceof Enum<?> constant) {
            return Arrays.stream(constant.getDeclaringClass().getEnumConstants())
                    .map(Option::toOptionValue)
                    .toList();
        }
        return defaultValue instanceof Boolean ? List.of("true", "false") : List.of();
    }

    /** Returns the description, which is one phrase without a full stop. */
    public String description() {
        return description;
    }

    @Override
    public String toString() {
        return name;
    }

    static String format(final Object value) {
        if (value instanceof Enum<?> constant) {
            return toOptionValue(constant);
        }
        return value instanceof Duration duration ? Quantity.DURATION.format(duration.toNanos()) : value.toString();
    }

    private static String toOptionValue(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static long checkRange(final long value, final long min, final long max) {
        if (value < min || value > max) {
            throw new IllegalArgumentException("out of range");
        }
        return value;
    }

    private static long parseQuantity(final Quantity quantity, final String text) {
        return quantity.parseLong(text).orElseThrow(() -> new IllegalArgumentException("malformed"));
    }

    private record SizeParser(int minBytes, int maxBytes) implements Function<String, Integer> {
        @Override
        public Integer apply(final String text) {
            return (int) checkRange(parseQuantity(Quantity.BYTE_SIZE, text), minBytes, maxBytes);
        }
    }
}
