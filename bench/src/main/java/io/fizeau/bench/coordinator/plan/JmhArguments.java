package io.fizeau.bench.coordinator.plan;

import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * The arguments that follow {@code --} on the command line, parsed by JMH. Options that would override the rounds, rows
 * or output files of the run are rejected. Immutable.
 *
 * @param options the parsed JMH options.
 * @param paramNames the names of the benchmark parameters given with {@code -p}.
 */
public record JmhArguments(Options options, List<String> paramNames) {
    /**
     * The supported options, each of which takes one value. Any other option would either change the meaning of a
     * metric or have no effect.
     */
    private static final List<String> SUPPORTED_OPTIONS = List.of(
            "-p",
            "-i",
            "-r",
            "-wi",
            "-w",
            "-to",
            "-prof",
            "-gc",
            "-si",
            "-jvm",
            "-jvmArgs",
            "-jvmArgsAppend",
            "-jvmArgsPrepend");

    /** Maps some unsupported options to a hint about what to use instead. */
    private static final Map<String, String> HINTS_BY_OPTION = Map.of(
            "-f", "each round is one fork: use --rounds",
            "-o", "JMH's output is in jmh.log in the run folder",
            "-rf", "the run folder has jmh.json",
            "-e", "use --suites",
            "-t", "each benchmark has one loop: use -p clientThreads or -p connections",
            "-l", "to list the benchmarks, use java -jar bench/target/benchmarks.jar -l");

    private static final int DEFAULT_WARM_UP_ITERATIONS = 4;

    /** The limit of the adaptive warm-up, as a multiple of the profile's fixed warm-up. */
    private static final long WARM_UP_LIMIT_FACTOR = 10;

    /**
     * The typical duration of the adaptive warm-up, including the waits for the JIT compilers. It is used to estimate
     * run times.
     */
    static final Duration JIT_WARM_UP_ESTIMATE = Duration.ofMillis(4_650);

    /**
     * Parses the arguments that follow {@code --}. A repeated option or parameter replaces its earlier value.
     *
     * @throws TransportException if an option is not supported, or JMH rejects its value.
     */
    public static JmhArguments parse(final List<String> arguments) {
        final List<String> filteredArguments = filterOptions(arguments, option -> true);
        try {
            return new JmhArguments(
                    new CommandLineOptions(filteredArguments.toArray(new String[0])), paramNames(filteredArguments));
        } catch (final CommandLineOptionException e) {
            throw TransportException.badRequest(
                    "JMH cannot parse '" + String.join(" ", filteredArguments) + "': " + firstLine(e.getMessage()), e);
        }
    }

    /** Returns the given JMH arguments, which must be valid, without the {@code -jvm} and {@code -jvmArgs*} options. */
    public static List<String> withoutJvmOptions(final List<String> arguments) {
        return filterOptions(arguments, option -> !option.startsWith("-jvm"));
    }

    /**
     * Validates the arguments, and returns the options that match the predicate, with their values. Only an option's
     * exact name followed by a separate value is accepted, so that no other spelling bypasses validation.
     */
    private static List<String> filterOptions(final List<String> arguments, final Predicate<String> isIncluded) {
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
                case "-p" -> option + ' ' + value.split("=", 2)[0];
                case "-prof" -> option + ' ' + value;
                default -> option;
            };
            if (isIncluded.test(option)) {
                pairs.put(key, List.of(option, value));
            }
        }
        return pairs.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the JDK and JVM options that JMH's {@code -jvm} and {@code -jvmArgs*} options select. */
    public PlannedVariant jvm() {
        final List<String> jvmArgs = Stream.of(
                        options.getJvmArgsPrepend(), options.getJvmArgs(), options.getJvmArgsAppend())
                .flatMap(arguments -> arguments.orElse(List.of()).stream())
                .toList();
        return new PlannedVariant("", "", "", List.of(), options.getJvm().orElse(""), jvmArgs);
    }

    /** Returns the values given for a benchmark parameter, or an empty list. */
    Collection<String> param(final String name) {
        return options.getParameter(name).orElse(List.of());
    }

    /**
     * Returns the estimated time of a round-trip fork's iterations: warm-up, JIT compilation and measurement.
     *
     * @param profile supplies the defaults.
     */
    public Duration forkTime(final Profile profile) {
        return forkTime(profile, Suites.ROUND_TRIP);
    }

    /**
     * Returns the estimated time of the iterations of a suite's fork: warm-up, JIT compilation and measurement.
     *
     * @param profile supplies the defaults.
     */
    public Duration forkTime(final Profile profile, final Suite suite) {
        return toDuration(warmupTime(profile, suite))
                .multipliedBy(warmupIterations(suite))
                .plus(
                        warmupIterations(suite) > 1
                                        || !warmUpLimit(profile, suite).isZero()
                                ? JIT_WARM_UP_ESTIMATE
                                : Duration.ZERO)
                .plus(toDuration(measurementTime(profile, suite)).multipliedBy(measurementIterations()));
    }

    /**
     * Returns the number of warm-up iterations: the user's value, or the default for the suite. Each iteration starts
     * after the JIT has compiled the hot code of the previous one, so several short iterations leave less to compile
     * than one long one. An emulated link needs one long iteration, in which TCP's sending rate converges.
     */
    public int warmupIterations(final Suite suite) {
        final boolean canSplit =
                !options.getWarmupTime().hasValue() && !suite.plan().usesEmulatedLink();
        return options.getWarmupIterations().orElse(canSplit ? DEFAULT_WARM_UP_ITERATIONS : 1);
    }

    /**
     * Returns the duration of each warm-up iteration.
     *
     * @param profile supplies the defaults.
     */
    public TimeValue warmupTime(final Profile profile, final Suite suite) {
        final int iterations = options.getWarmupIterations().hasValue() ? 1 : warmupIterations(suite);
        return options.getWarmupTime()
                .orElse(TimeValue.milliseconds(profile.warmup(suite).toMillis() / iterations));
    }

    /** Returns the number of warm-up and measurement iterations of a suite's fork. */
    public int iterations(final Suite suite) {
        return warmupIterations(suite) + measurementIterations();
    }

    /** Returns the time limit of the adaptive warm-up; zero if {@code -wi} or {@code -w} fixes the warm-up. */
    public Duration warmUpLimit(final Profile profile, final Suite suite) {
        return options.getWarmupIterations().hasValue()
                        || options.getWarmupTime().hasValue()
                        || profile.isShortened(suite)
                ? Duration.ZERO
                : profile.warmup(suite).multipliedBy(WARM_UP_LIMIT_FACTOR);
    }

    /** Returns the number of measurement iterations of a fork. */
    public int measurementIterations() {
        return options.getMeasurementIterations().orElse(1);
    }

    /** Returns the duration of each measurement iteration. */
    public TimeValue measurementTime(final Profile profile, final Suite suite) {
        final Duration duration = profile.measurementTime(suite);
        return options.getMeasurementTime()
                .orElse(
                        duration.toMillisPart() == 0
                                ? TimeValue.seconds(duration.toSeconds())
                                : TimeValue.milliseconds(duration.toMillis()));
    }

    /**
     * Returns the duration of the longest iteration of a suite's fork.
     *
     * @param profile supplies the defaults.
     */
    public Duration maxIterationTime(final Profile profile, final Suite suite) {
        return Collections.max(
                List.of(toDuration(warmupTime(profile, suite)), toDuration(measurementTime(profile, suite))));
    }

    /** Returns the warm-up and the measurement of a suite's fork, as text. */
    public String describe(final Profile profile, final Suite suite) {
        final Duration limit = warmUpLimit(profile, suite);
        return warmupIterations(suite) + " x " + warmupTime(profile, suite) + " warm-up"
                + (limit.isZero() ? "" : " plus up to " + limit.toSeconds() + " s adaptive") + ", "
                + measurementIterations() + " x " + measurementTime(profile, suite) + " measurement";
    }

    private static Duration toDuration(final TimeValue value) {
        return Duration.ofNanos(value.convertTo(TimeUnit.NANOSECONDS));
    }

    private static List<String> paramNames(final List<String> arguments) {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i + 1 < arguments.size(); i++) {
            if (arguments.get(i).equals("-p")) {
                final String name = arguments.get(i + 1).split("=", 2)[0];
                final String option = Params.OPTION_BY_PARAM.get(name);
                if (option != null) {
                    throw TransportException.badRequest("-p " + name + "=... is not supported: use " + option);
                }
                names.add(name);
            }
        }
        return List.copyOf(names);
    }

    private static String firstLine(final @Nullable String text) {
        return text == null ? "invalid arguments" : text.lines().findFirst().orElse("invalid arguments");
    }
}
