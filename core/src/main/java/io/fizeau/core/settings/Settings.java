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
    private final String owner;
    private final List<Option<?>> declaredOptions;
    private final Map<String, String> given;
    private final Map<String, Object> values;

    private Settings(final String owner, final List<Option<?>> declaredOptions, final Map<String, String> given) {
        this.owner = owner;
        this.declaredOptions = declaredOptions;
        this.given = Collections.unmodifiableMap(new LinkedHashMap<>(given));
        this.values = new LinkedHashMap<>();
        declaredOptions.forEach(option -> values.put(option.name(), option.defaultValue()));
        given.forEach((name, text) -> values.put(name, parse(name, text)));
    }

    /**
     * Validates explicit values against the declared options.
     *
     * @param owner the name of the transport or layer, for error messages.
     * @param declaredOptions its options, which must have distinct names.
     * @param given the unparsed values by name, in spec order.
     * @throws TransportException if a name is unknown or a value is invalid.
     */
    public static Settings of(
            final String owner, final List<Option<?>> declaredOptions, final Map<String, String> given) {
        return new Settings(owner, List.copyOf(declaredOptions), given);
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
            throw new IllegalArgumentException(owner + " does not declare the option " + option.name());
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
        final Map<String, String> changed = new LinkedHashMap<>(given);
        changed.put(option.name(), text);
        return new Settings(owner, declaredOptions, changed);
    }

    /**
     * Returns these settings with a derived value for an option, unless the option was given.
     *
     * @param <T> the option's type.
     * @throws TransportException if the value is outside the option's limits.
     */
    public <T> Settings withDefault(final Option<T> option, final T value) {
        return isGiven(option) ? this : with(option, Option.format(value));
    }

    /** Returns whether an option was set explicitly. */
    public boolean isGiven(final Option<?> option) {
        return given.containsKey(option.name());
    }

    /** Returns an unmodifiable map of the explicit, unparsed values by name, in spec order. */
    public Map<String, String> given() {
        return given;
    }

    /** Returns the value of every option, including defaults, as a user would write it and in declaration order. */
    public Map<String, String> texts() {
        final Map<String, String> texts = new LinkedHashMap<>();
        values.forEach((name, value) -> texts.put(name, Option.format(value)));
        return Collections.unmodifiableMap(texts);
    }

    /** Returns an unmodifiable list of the declared options. */
    public List<Option<?>> declaredOptions() {
        return declaredOptions;
    }

    @Override
    public String toString() {
        return owner + given;
    }

    private Object parse(final String name, final String text) {
        final Option<?> option = declaredOptions.stream()
                .filter(candidate -> candidate.name().equals(name))
                .findFirst()
                .orElseThrow(
                        () -> TransportException.badRequest(owner + " has no option '" + name + "': the known ones are "
                                + (declaredOptions.isEmpty() ? "none" : String.join(", ", values.keySet()))));
        try {
            return option.parse(text);
        } catch (final TransportException e) {
            throw new TransportException(e.nextStep(), owner + ": " + e.getMessage(), e);
        }
    }
}
