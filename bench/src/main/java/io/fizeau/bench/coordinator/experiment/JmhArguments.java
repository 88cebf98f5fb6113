package io.fizeau.bench.coordinator.experiment;

import io.fizeau.bench.common.settings.JvmOptions;
import io.fizeau.core.error.TransportException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.ProfilerConfig;
import org.openjdk.jmh.runner.options.TimeValue;

/** Reads the JMH options of a fork, and rejects those that would override the rounds, rows or output files of the run. Stateless. */
public final class JmhArguments {
    /** Why the suites refuse {@code -t}, and what to use instead. */
    public static final String THREADS_HINT =
            "each benchmark is single-threaded; use the suite 'connections', or -p connections with openloop";

    /** Why the suites refuse {@code -si false}. */
    public static final String SYNC_HINT = "an unsynchronized iteration would include the start of its server";

    /**
     * The supported options, each of which takes one value. Any other option would either change the meaning of a
     * metric or have no effect.
     */
    public static final List<String> SUPPORTED_OPTIONS = List.of(
            "-p",
            "-i",
            "-r",
            "-wi",
            "-w",
            "-to",
            "-prof",
            "-gc",
            "-jvm",
            "-jvmArgs",
            "-jvmArgsAppend",
            "-jvmArgsPrepend");

    private static final int MAX_FILE_NAME_BYTES = 255;
    private static final String JVM_ARGS = "-jvmArgs";

    /** Maps some unsupported options to a hint about what to use instead. */
    private static final Map<String, String> HINTS_BY_OPTION = Map.of(
            "-f",
            "each round is one fork: use --rounds",
            "-o",
            "JMH's output is in jmh.log in the run folder",
            "-rf",
            "the run folder has jmh.json",
            "-e",
            "use --suites",
            "-t",
            THREADS_HINT,
            "-si",
            SYNC_HINT,
            "-l",
            "to list the benchmarks, use java -jar bench/target/benchmarks.jar -l");

    private JmhArguments() {}

    /**
     * Parses JMH's options. Profilers and JVM options accumulate. Any other option or parameter replaces its
     * earlier value, so that the command line overrides a file, and a file a preset.
     *
     * @throws TransportException if an option is not supported, or JMH rejects its value.
     */
    public static Options parse(final List<String> arguments) {
        final List<String> normalized = filter(arguments, key -> !key.startsWith(JVM_ARGS));
        try {
            return new CommandLineOptions(normalized.toArray(new String[0]));
        } catch (final CommandLineOptionException e) {
            throw TransportException.badRequest(
                    "JMH cannot parse '" + String.join(" ", normalized) + "': " + firstLine(e.getMessage()), e);
        }
    }

    /** Returns the arguments with only the last value of each option, or throws if an option is not supported. */
    static List<String> normalize(final List<String> arguments) {
        return filter(arguments, key -> true);
    }

    /**
     * Checks the arguments of one source, such as the command line, and returns them.
     *
     * @throws TransportException if an option would replace an earlier one, or is not supported.
     */
    public static List<String> requireNoRepetition(final List<String> arguments) {
        byKey(arguments);
        final Set<String> keys = new HashSet<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            final String key =
                    byKey(arguments.subList(i, i + 2)).keySet().iterator().next();
            if (!keys.add(key)) {
                throw TransportException.badRequest("JMH's " + key + " is given twice: "
                        + (arguments.get(i).equals("-p") ? "separate its values with commas" : "remove one"));
            }
        }
        return arguments;
    }

    /** Returns the values of the {@code -jvmArgs*} options, for {@link JvmOptions#parse}. */
    public static List<String> jvmArgs(final List<String> arguments) {
        return byKey(arguments).values().stream()
                .filter(pair -> pair.get(0).startsWith(JVM_ARGS))
                .map(pair -> pair.get(1))
                .toList();
    }

    /** Returns the arguments without the {@code -jvm} and {@code -jvmArgs*} options. */
    public static List<String> withoutJvmOptions(final List<String> arguments) {
        return filter(arguments, key -> !key.startsWith("-jvm"));
    }

    /** Returns the arguments without the options and parameters that other arguments override. */
    public static List<String> withoutOverridden(final List<String> arguments, final List<String> overriding) {
        final Set<String> overridingKeys = byKey(overriding).keySet();
        return filter(arguments, key -> !overridingKeys.contains(key));
    }

    /** Returns one option with its value, such as {@code -wi 2}; empty if the arguments do not contain it. */
    public static List<String> only(final List<String> arguments, final String option) {
        return filter(arguments, option::equals);
    }

    /** Returns the arguments without the options that fix the warm-up. */
    static List<String> withoutWarmUp(final List<String> arguments) {
        return filter(arguments, key -> !key.equals("-w") && !key.equals("-wi"));
    }

    /** Returns the arguments without {@code -r}. */
    static List<String> withoutMeasurementTime(final List<String> arguments) {
        return filter(arguments, key -> !key.equals("-r"));
    }

    /** Returns whether the arguments contain an option, such as {@code -w}. */
    public static boolean contains(final List<String> arguments, final String option) {
        return byKey(arguments).containsKey(option);
    }

    /** Returns the values of each benchmark parameter that the arguments set with {@code -p}. */
    public static Map<String, List<String>> params(final List<String> arguments) {
        final Map<String, List<String>> params = new LinkedHashMap<>();
        for (final List<String> pair : byKey(arguments).values()) {
            final String[] nameAndValues = pair.get(1).split("=", 2);
            if (pair.get(0).equals("-p") && nameAndValues.length == 2) {
                params.put(nameAndValues[0], List.of(nameAndValues[1].split(",", -1)));
            }
        }
        return params;
    }

    /**
     * Returns a new list in which each parameter has only its first value. A row has its own values, and JMH would repeat its fork
     * for each value of a parameter that does not apply to it.
     */
    public static List<String> withFirstValues(final List<String> arguments) {
        final List<String> single = new ArrayList<>();
        byKey(arguments)
                .values()
                .forEach(pair -> single.addAll(
                        pair.get(0).equals("-p") ? List.of("-p", pair.get(1).split(",", -1)[0]) : pair));
        return single;
    }

    private static List<String> filter(final List<String> arguments, final Predicate<String> isIncluded) {
        final Map<String, List<String>> pairs = byKey(arguments);
        pairs.keySet().removeIf(isIncluded.negate());
        return pairs.values().stream().flatMap(List::stream).toList();
    }

    /**
     * Validates the arguments, and returns each option with its last value. The key is the option, followed by the name
     * of a parameter, or by a value that accumulates. Only an option's exact name followed by a separate value is accepted, so that no
     * other spelling bypasses validation.
     */
    private static Map<String, List<String>> byKey(final List<String> arguments) {
        final Map<String, List<String>> pairs = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            final String option = arguments.get(i);
            if (!option.startsWith("-")) {
                throw TransportException.badRequest(
                        "unexpected '" + option + "' among JMH's options: select benchmarks with --suites");
            }
            if (!SUPPORTED_OPTIONS.contains(option)) {
                throw TransportException.badRequest("JMH's " + option + " is not supported: "
                        + HINTS_BY_OPTION.getOrDefault(
                                option,
                                "use " + String.join(", ", SUPPORTED_OPTIONS) + ", each with a separate value"));
            }
            if (i + 1 == arguments.size()) {
                throw TransportException.badRequest("JMH's " + option + " needs a value");
            }
            final String value = arguments.get(i + 1);
            final String key = switch (option) {
                case "-p" -> option + ' ' + paramName(value);
                case "-prof", JVM_ARGS, "-jvmArgsAppend", "-jvmArgsPrepend" -> option + ' ' + value;
                default -> option;
            };
            pairs.put(key, List.of(option, value));
        }
        return pairs;
    }

    private static String paramName(final String assignment) {
        final String name = assignment.split("=", 2)[0];
        final String option = Params.OPTION_BY_PARAM.get(name);
        if (option != null) {
            throw TransportException.badRequest("-p " + name + "=... is not supported: use " + option);
        }
        return name;
    }

    /**
     * Rejects options with which a row's fork would fail, or lose its profile.
     *
     * @param defaults the parameters of the benchmark, with their declared values.
     * @param params those that the row sets.
     * @param iterationTime the duration of its longest iteration.
     * @throws TransportException if an option does not suit the row.
     */
    public static void checkRow(
            final Options options,
            final String benchmark,
            final Map<String, List<String>> defaults,
            final Map<String, String> params,
            final Duration iterationTime) {
        if (options.getMeasurementTime().hasValue()
                && options.getMeasurementTime().get().getTime() <= 0) {
            throw TransportException.badRequest("JMH's -r must be positive, such as 1s");
        }
        if (options.getTimeout().hasValue()
                && duration(options.getTimeout().get()).compareTo(iterationTime) <= 0) {
            throw TransportException.badRequest(
                    "JMH's -to must exceed the longest iteration, of " + iterationTime.toMillis() + " ms");
        }
        final StringBuilder directory =
                new StringBuilder(benchmark + '-' + Mode.AverageTime); // as BenchmarkParams.id()
        defaults.forEach((name, values) -> directory.append(URLEncoder.encode(
                '-' + name + '-' + params.getOrDefault(name, values.get(0)), StandardCharsets.UTF_8)));
        for (final ProfilerConfig profiler : options.getProfilers()) {
            if (directory.length() > MAX_FILE_NAME_BYTES
                    && List.of("jfr", "async").contains(profiler.getKlass())) {
                throw TransportException.badRequest("JMH's -prof " + profiler.getKlass()
                        + " names a directory after all parameters, which is too long for " + benchmark
                        + ": use 'fizeau run --flamegraph'");
            }
        }
    }

    /** Converts a time of JMH. */
    public static Duration duration(final TimeValue value) {
        return Duration.ofNanos(value.convertTo(TimeUnit.NANOSECONDS));
    }

    private static String firstLine(final @Nullable String text) {
        return text == null ? "invalid arguments" : text.lines().findFirst().orElse("invalid arguments");
    }
}
