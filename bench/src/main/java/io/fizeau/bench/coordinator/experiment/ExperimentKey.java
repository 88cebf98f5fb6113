package io.fizeau.bench.coordinator.experiment;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One setting of an experiment: both a key of its YAML file and an option of its command. {@link ExperimentKeys} declares all
 * of them. Immutable.
 *
 * @param <T> the type of the value, which is immutable.
 */
public final class ExperimentKey<T> {
    private final String name;
    private final String option;
    private final Set<ExperimentKind> kinds;
    private final OptionGroup group;
    private final ValueType<T> type;
    private final String label;
    private final String description;

    ExperimentKey(
            final String name,
            final Set<ExperimentKind> kinds,
            final OptionGroup group,
            final ValueType<T> type,
            final String label,
            final String description) {
        this.name = name;
        this.option = group == OptionGroup.FILE_ONLY
                ? name
                : "--" + name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        this.kinds = kinds;
        this.group = group;
        this.type = type;
        this.label = label;
        this.description = description;
    }

    /** Returns the key in YAML, such as {@code skipTck}. */
    public String name() {
        return name;
    }

    /** Returns the option, such as {@code --skip-tck}, or the name of a key that only a file can set. */
    public String option() {
        return option;
    }

    /** Returns the part of the help that lists this key. */
    public OptionGroup group() {
        return group;
    }

    /** Returns how many texts {@link #parse} takes. */
    public ValueArity arity() {
        return type.arity();
    }

    /** Returns the placeholder of the value in the help; empty for a flag. */
    public String label() {
        return label;
    }

    /** Returns the help text, with the default value. */
    public String description() {
        return description + (type.hasDefault() ? "; default: " + format(type.fallback()) : "");
    }

    /** Returns whether an experiment of a kind can set this key. */
    public boolean appliesTo(final ExperimentKind kind) {
        return kinds.contains(kind);
    }

    /**
     * Parses a value.
     *
     * @param texts the elements of a list, or else one text.
     * @throws ExperimentException if the value is malformed or out of range.
     */
    public T parse(final List<String> texts) {
        return ExperimentException.attributeTo(name, () -> type.parser().apply(option, texts));
    }

    /** Returns a value as a user writes it: a scalar, a list or a map. */
    public Object format(final T value) {
        return type.formatter().apply(value);
    }

    /** Throws an {@link ExperimentException} if a condition holds. Its message is the option, followed by the reason. */
    public void rejectIf(final boolean isInvalid, final String reason) {
        if (isInvalid) {
            throw new ExperimentException(name, option + ' ' + reason);
        }
    }

    ValueType<T> type() {
        return type;
    }

    @Override
    public String toString() {
        return name;
    }
}
