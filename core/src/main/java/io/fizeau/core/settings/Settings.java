package io.fizeau.core.settings;

import io.fizeau.core.error.TransportException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The validated option values of a transport or layer, including defaults. Immutable and thread-safe.
 *
 * <p>Values are boxed and looked up by name, so read them when the node opens and never on the hot path.
 */
public final class Settings {
    private final String ownerName;
    private final List<Option<?>> declaredOptions;
    private final Map<String, String> explicitValues;
    private final Map<String, Object> values;

    private Settings(
            final String ownerName, final List<Option<?>> declaredOptions, final Map<String, String> explicitValues) {
        this.ownerName = ownerName;
        this.declaredOptions = declaredOptions;
        this.explicitValues = Collections.unmodifiableMap(new LinkedHashMap<>(explicitValues));
        this.values = new LinkedHashMap<>();
        declaredOptions.forEach(option -> values.put(option.name(), option.defaultValue()));
        explicitValues.forEach((name, text) -> values.put(name, parse(name, text)));
    }

    /** Copies settings with one more explicit value, and parses only that. */
    private Settings(final Settings other, final String name, final String text) {
        final Map<String, String> texts = new LinkedHashMap<>(other.explicitValues);
        texts.put(name, text);
        this.ownerName = other.ownerName;
        this.declaredOptions = other.declaredOptions;
        this.explicitValues = Collections.unmodifiableMap(texts);
        this.values = new LinkedHashMap<>(other.values);
        values.put(name, parse(name, text));
    }

    /**
     * Validates explicit values against the declared options.
     *
     * @param ownerName the name of the transport or layer, for error messages.
     * @param declaredOptions the options of the transport or layer, which must have distinct names.
     * @param explicitValues the unparsed, explicitly set values by option name, in spec order.
     * @throws TransportException if a name is unknown or a value is invalid.
     */
    public static Settings of(
            final String ownerName, final List<Option<?>> declaredOptions, final Map<String, String> explicitValues) {
        return new Settings(ownerName, List.copyOf(declaredOptions), explicitValues);
    }

    /**
     * Returns the explicit value of an option, or its default.
     *
     * @param <T> the value type.
     * @throws IllegalArgumentException if the option is not declared in these settings.
     */
    @SuppressWarnings("unchecked") // the constructor stored this option's parsed or default value
    public <T> T get(final Option<T> option) {
        final Object value = values.get(option.name());
        if (value == null) {
            throw new IllegalArgumentException(ownerName + " does not declare the option " + option.name());
        }
        return (T) value;
    }

    /**
     * Returns a copy with one option set.
     *
     * @param option a declared option.
     * @param text the value in spec syntax.
     * @throws TransportException if the value is invalid.
     */
    public Settings with(final Option<?> option, final String text) {
        return new Settings(this, option.name(), text);
    }

    /**
     * Returns these settings with a derived value for an option, unless the option was set explicitly. The derived value
     * then counts as {@linkplain #isExplicit explicit}.
     *
     * @param <T> the option's type.
     * @throws TransportException if the value is outside the option's limits.
     */
    public <T> Settings withDefault(final Option<T> option, final T value) {
        return isExplicit(option) ? this : with(option, Option.format(value));
    }

    /** Returns whether an option was set explicitly. */
    public boolean isExplicit(final Option<?> option) {
        return explicitValues.containsKey(option.name());
    }

    /** Returns the value of every option, including defaults, in spec syntax and in declaration order. */
    public Map<String, String> formattedValues() {
        final Map<String, String> formattedValues = new LinkedHashMap<>();
        values.forEach((name, value) -> formattedValues.put(name, Option.format(value)));
        return Collections.unmodifiableMap(formattedValues);
    }

    /** Returns the options whose values differ from their defaults, in declaration order. */
    public List<Option<?>> nonDefaultOptions() {
        return declaredOptions.stream()
                .filter(option -> !option.defaultValue().equals(values.get(option.name())))
                .toList();
    }

    @Override
    public String toString() {
        return ownerName + explicitValues;
    }

    private Object parse(final String name, final String text) {
        final Option<?> option = declaredOptions.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(() -> TransportException.badRequest("unknown option '" + name + "' for " + ownerName
                        + (declaredOptions.isEmpty()
                                ? ", which has no options"
                                : "; valid options: " + String.join(", ", values.keySet()))));
        try {
            return option.parse(text);
        } catch (final TransportException e) {
            throw new TransportException(e.recoveryAction(), ownerName + ": " + e.getMessage(), e);
        }
    }
}
