package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.experiment.DigitGroups;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKey;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.OptionGroup;
import io.fizeau.bench.coordinator.experiment.ValueArity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Turns the keys of an experiment into picocli's options, and their matches back into an experiment. Stateless. */
final class KeyOptions {
    private static final Map<ExperimentKey<?>, String> WRK_OPTIONS = Map.of(
            ExperimentKeys.HEADER,
            "-H",
            ExperimentKeys.CONNECTIONS,
            "-c",
            ExperimentKeys.DURATION,
            "-d",
            ExperimentKeys.SWEEP_DURATION,
            "-d");

    private KeyOptions() {}

    /** Adds the option of each key that has one. Picocli only collects the texts. */
    static void add(final CommandSpec command, final List<ExperimentKey<?>> keys) {
        for (final ExperimentKey<?> key : keys) {
            if (key.group() != OptionGroup.FILE_ONLY) {
                command.addOption(option(key));
            }
        }
    }

    private static OptionSpec option(final ExperimentKey<?> key) {
        final OptionSpec.Builder option = OptionSpec.builder(
                        Stream.concat(Stream.ofNullable(WRK_OPTIONS.get(key)), Stream.of(key.option()))
                                .toArray(String[]::new))
                .paramLabel(key.label())
                .description(key.description().replace("%", "%%"))
                .userObject(key.group());
        final OptionSpec.Builder typed = switch (key.arity()) {
            case FLAG -> option.type(boolean.class);
            case SINGLE -> option.type(String.class);
            case REPEATED -> option.type(List.class).auxiliaryTypes(String.class);
            case COMMA_SEPARATED ->
                option.type(List.class)
                        .auxiliaryTypes(String.class)
                        .splitRegex(", *")
                        .splitRegexSynopsisLabel(",");
        };
        return typed.build();
    }

    /**
     * Returns an experiment with the options that a parsed command line sets.
     *
     * @throws ExperimentException if a value is invalid, or does not apply to that kind of experiment.
     */
    static Experiment read(final CommandSpec command, final List<ExperimentKey<?>> keys, final Experiment blank) {
        Experiment experiment = blank;
        for (final ExperimentKey<?> key : keys) {
            final List<String> texts = texts(command, key);
            // An empty value only hides the key of a file.
            if (!texts.isEmpty()
                    && !(key.arity() == ValueArity.SINGLE && texts.get(0).isEmpty())) {
                experiment = experiment.withText(key, texts);
            }
        }
        return experiment;
    }

    /** Returns the names of the keys whose option is on a parsed command line. */
    static Set<String> givenKeys(final CommandSpec command, final List<ExperimentKey<?>> keys) {
        return keys.stream()
                .filter(key -> !texts(command, key).isEmpty())
                .map(ExperimentKey::name)
                .collect(Collectors.toSet());
    }

    /** Returns the values that a parsed command line has for a key; empty if it lacks the option. */
    static List<String> texts(final CommandSpec command, final ExperimentKey<?> key) {
        final OptionSpec option = command.optionsMap().get(key.option());
        if (option == null || option.originalStringValues().isEmpty()) {
            return List.of();
        }
        if (key.arity() == ValueArity.COMMA_SEPARATED) {
            option.originalStringValues().forEach(list -> DigitGroups.requireNone(key.option(), list));
        }
        final Object value = option.getValue();
        return value instanceof List<?> list
                ? list.stream().map(String::valueOf).toList()
                : List.of(String.valueOf(value));
    }
}
