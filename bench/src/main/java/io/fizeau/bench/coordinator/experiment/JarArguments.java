package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.error.TransportException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;

/**
 * The arguments after {@code --} for the benchmarks of a JMH jar. Immutable.
 *
 * @param options the parsed arguments. A given {@code -jvmArgs*} is empty here, and so still replaces that of an annotation.
 * @param withoutJvmOptions the words from which {@code options} is parsed.
 * @param passedOn the arguments that reach each fork's JMH unchanged.
 * @param jvmArgs the values of JMH's {@code -jvmArgs*} options.
 * @param paramNames the parameters that {@code -p} sets.
 */
public record JarArguments(
        Options options,
        List<String> withoutJvmOptions,
        List<String> passedOn,
        List<String> jvmArgs,
        Set<String> paramNames) {
    /** The options from which Fizeau derives the rows and their iterations. */
    private static final List<String> INTERPRETED =
            List.of("-e", "-p", "-bm", "-i", "-r", "-wi", "-w", "-bs", "-wbs", "-to");

    private static final List<String> PASSED_ON = List.of("-t", "-tg", "-tu", "-opi", "-si", "-gc", "-prof");
    private static final List<String> JVM_OPTIONS = List.of("-jvmArgs", "-jvmArgsAppend", "-jvmArgsPrepend");
    /** What replaces each of JMH's other options, by a regular expression for their names. */
    private static final Map<String, String> REPLACEMENTS = Map.of(
            "-f\\d*", "use --rounds",
            "-jvm", "use --java",
            "-l|-lp", "use --dry-run",
            "-rf|-rff|-lrf",
                    "the run folder has JMH's JSON in jmh.json, and 'fizeau show --format' writes other formats",
            "-o|-v", "the run folder has JMH's output in jmh.log",
            "-foe", "a failed fork always fails the run, and the other benchmarks go on",
            "-wf", "use --rounds: the forks alternate, so a cold start affects both sides",
            "-wm|-wmb", "each fork warms up only its own benchmark; use -wi and -w",
            "-h", "use 'fizeau run --help'",
            "-lprof", "run the jar itself to list its profilers");

    /** Parses regular expressions and JMH's options, or throws a {@link TransportException}. */
    public static JarArguments parse(final List<String> arguments) {
        final List<String> parsed = new ArrayList<>();
        final List<String> includes = new ArrayList<>();
        final List<String> passedOn = new ArrayList<>();
        final List<String> jvmArgs = new ArrayList<>();
        final Set<String> paramNames = new HashSet<>();
        for (final Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            final String argument = words.next();
            if (!argument.startsWith("-")) {
                includes.add(argument);
                continue;
            }
            final String[] parts = argument.split("=", 2);
            final String word = parts[0];
            requireSupported(word);
            if (parts.length == 1 && !words.hasNext()) {
                throw TransportException.badRequest("JMH's " + word + " needs a value");
            }
            final String value = parts.length == 1 ? words.next() : parts[1];
            if (JVM_OPTIONS.contains(word)) {
                jvmArgs.add(value);
                parsed.add(word + '=');
            } else {
                parsed.addAll(List.of(word, value));
            }
            if (word.equals("-p")) {
                paramNames.add(value.split("=", 2)[0]);
            }
            if (PASSED_ON.contains(word)) {
                passedOn.addAll(List.of(word, value));
            }
        }
        // JMH takes a word after an option with several values for one more value.
        parsed.addAll(0, includes);
        try {
            final Options options = new CommandLineOptions(parsed.toArray(new String[0]));
            includes.forEach(Pattern::compile);
            options.getExcludes().forEach(Pattern::compile);
            return new JarArguments(
                    options, List.copyOf(parsed), List.copyOf(passedOn), List.copyOf(jvmArgs), Set.copyOf(paramNames));
        } catch (final CommandLineOptionException | PatternSyntaxException e) {
            throw TransportException.badRequest(
                    "the arguments after '--' are invalid: "
                            + String.valueOf(e.getMessage()).lines().findFirst().orElse(""),
                    e);
        }
    }

    private static void requireSupported(final String option) {
        final List<String> supported = Stream.of(INTERPRETED, PASSED_ON, JVM_OPTIONS)
                .flatMap(List::stream)
                .toList();
        if (!supported.contains(option)) {
            throw TransportException.badRequest("JMH's " + option + " does not apply: "
                    + REPLACEMENTS.entrySet().stream()
                            .filter(entry -> option.matches(entry.getKey()))
                            .map(Map.Entry::getValue)
                            .findFirst()
                            .orElse("use one of " + String.join(" ", supported)));
        }
    }

    /** Returns {@link #passedOn} without the options that only observe a benchmark. */
    public List<String> passedOnWithoutProfilers() {
        final List<String> words = new ArrayList<>();
        for (int i = 0; i < passedOn.size(); i += 2) {
            if (!List.of("-prof", "-gc").contains(passedOn.get(i))) {
                words.addAll(passedOn.subList(i, i + 2));
            }
        }
        return words;
    }

    /** Returns whether the regular expressions select a benchmark, by JMH's rules. */
    public boolean selects(final String benchmark) {
        final Predicate<String> matches =
                regex -> Pattern.compile(regex).matcher(benchmark).find();
        return (options.getIncludes().isEmpty()
                        || options.getIncludes().stream().anyMatch(matches))
                && options.getExcludes().stream().noneMatch(matches);
    }
}
