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
 * What follows {@code --} on the command line, read by JMH's own parser. What would take the rounds, the rows or the files out of
 * our hands is refused. Immutable.
 *
 * @param options as JMH has them, to build on.
 * @param paramNames the names of the benchmarks' parameters that were given.
 */
public record JmhArguments(Options options, List<String> paramNames) {
    /** Each takes one value. The others would change what a metric means, or would have no effect. */
    private static final List<String> SUPPORTED = List.of(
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

    /** The replacements of some unsupported options. */
    private static final Map<String, String> ADVICE = Map.of(
            "-f", "each round is one fork: use --rounds",
            "-o", "JMH's output is in jmh.log in the run folder",
            "-rf", "the run folder has jmh.json",
            "-e", "use --suites",
            "-t", "each benchmark has one loop: use -p clientThreads or -p connections",
            "-l", "it measures nothing: use java -jar bench/target/benchmarks.jar -l");

    private static final int WARMUP_PARTS = 4;

    /** The limit of the adaptive warm-up, as a multiple of the profile's fixed warm-up. */
    private static final long WARM_UP_LIMIT_FACTOR = 10;

    /** The typical duration of the adaptive warm-up and of the waits for the JIT compilers, for estimates. */
    static final Duration COMPILING = Duration.ofMillis(4_650);

    /**
     * Parses the arguments that follow {@code --}. A repeated option or parameter replaces its earlier value.
     *
     * @throws TransportException if an option is not supported, or JMH rejects its value.
     */
    public static JmhArguments parse(final List<String> arguments) {
        final List<String> words = select(arguments, option -> true);
        try {
            return new JmhArguments(new CommandLineOptions(words.toArray(new String[0])), paramNames(words));
        } catch (final CommandLineOptionException e) {
            throw TransportException.badRequest(
                    "JMH does not understand '" + String.join(" ", words) + "': " + firstLine(e.getMessage()), e);
        }
    }

    /** Returns valid JMH arguments without those that {@link #jvm()} covers. */
    public static List<String> withoutJvmOptions(final List<String> arguments) {
        return select(arguments, option -> !option.startsWith("-jvm"));
    }

    /** Accepts only an option's exact name and a separate value, so that no other spelling bypasses validation. */
    private static List<String> select(final List<String> arguments, final Predicate<String> isKept) {
        final Map<String, List<String>> pairs = new LinkedHashMap<>();
        for (int i = 0; i < arguments.size(); i += 2) {
            final String option = arguments.get(i);
            if (!option.startsWith("-")) {
                throw TransportException.badRequest(
                        "unexpected '" + option + "' among JMH's options: select benchmarks with --suites");
            }
            if (!SUPPORTED.contains(option)) {
                throw TransportException.badRequest("JMH's " + option + " is not supported: "
                        + ADVICE.getOrDefault(
                                option, "use " + String.join(", ", SUPPORTED) + ", each with a separate value"));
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
            if (isKept.test(option)) {
                pairs.put(key, List.of(option, value));
            }
        }
        return pairs.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the JDK and JVM options that JMH's {@code -jvm} and {@code -jvmArgs*} options select. */
    public Variant jvm() {
        final List<String> jvmArgs = Stream.of(
                        options.getJvmArgsPrepend(), options.getJvmArgs(), options.getJvmArgsAppend())
                .flatMap(arguments -> arguments.orElse(List.of()).stream())
                .toList();
        return new Variant("", "", "", List.of(), options.getJvm().orElse(""), jvmArgs);
    }

    /**
     * The values of a benchmark's parameter that were given.
     *
     * @param name the parameter.
     * @return the values, or an empty list.
     */
    Collection<String> param(final String name) {
        return options.getParameter(name).orElse(List.of());
    }

    /**
     * How long the iterations of one fork take.
     *
     * @param profile holds what is not given here.
     * @return warm-up, with the time for the JIT compilers, and measurement.
     */
    public Duration forkTime(final Profile profile) {
        return forkTime(profile, Suites.ROUND_TRIP);
    }

    /**
     * The same for a fork of a suite.
     *
     * @param profile what they leave open.
     */
    public Duration forkTime(final Profile profile, final Suite suite) {
        return time(warmupTime(profile, suite))
                .multipliedBy(warmupIterations(suite))
                .plus(
                        warmupIterations(suite) > 1
                                        || !warmUpLimit(profile, suite).isZero()
                                ? COMPILING
                                : Duration.ZERO)
                .plus(time(measuredTime(profile, suite)).multipliedBy(measuredIterations()));
    }

    /**
     * How many iterations a fork warms up for. Each begins when the JVM has compiled what was hot in the last one. So several short ones
     * leave less to compile than a long one. A link between the ends needs a long one, in which TCP finds its rate.
     *
     * @return what was given, or what suits the suite.
     */
    public int warmupIterations(final Suite suite) {
        final boolean isFree =
                !options.getWarmupTime().hasValue() && !suite.plan().isOverLink();
        return options.getWarmupIterations().orElse(isFree ? WARMUP_PARTS : 1);
    }

    /**
     * How long each of them is.
     *
     * @param profile holds what is not given here.
     * @return the time.
     */
    public TimeValue warmupTime(final Profile profile, final Suite suite) {
        final int parts = options.getWarmupIterations().hasValue() ? 1 : warmupIterations(suite);
        return options.getWarmupTime()
                .orElse(TimeValue.milliseconds(profile.warmup(suite).toMillis() / parts));
    }

    /**
     * How many iterations a fork of a suite has.
     *
     * @return warm-up and measurement.
     */
    public int iterations(final Suite suite) {
        return warmupIterations(suite) + measuredIterations();
    }

    /** Returns the time limit of the adaptive warm-up; zero if {@code -wi} or {@code -w} fixes the warm-up. */
    public Duration warmUpLimit(final Profile profile, final Suite suite) {
        return options.getWarmupIterations().hasValue()
                        || options.getWarmupTime().hasValue()
                        || profile.isShortened(suite)
                ? Duration.ZERO
                : profile.warmup(suite).multipliedBy(WARM_UP_LIMIT_FACTOR);
    }

    /** {@return how many iterations of a fork are measured} */
    public int measuredIterations() {
        return options.getMeasurementIterations().orElse(1);
    }

    /** {@return how long each of them is} */
    public TimeValue measuredTime(final Profile profile, final Suite suite) {
        final Duration time = profile.measured(suite);
        return options.getMeasurementTime()
                .orElse(
                        time.toMillisPart() == 0
                                ? TimeValue.seconds(time.toSeconds())
                                : TimeValue.milliseconds(time.toMillis()));
    }

    /**
     * How long the longest iteration of a suite is.
     *
     * @param profile holds what is not given here.
     * @return the time.
     */
    public Duration longestIteration(final Profile profile, final Suite suite) {
        return Collections.max(List.of(time(warmupTime(profile, suite)), time(measuredTime(profile, suite))));
    }

    /** Returns the warm-up and the measurement of a suite's fork, as text. */
    public String describe(final Profile profile, final Suite suite) {
        final Duration limit = warmUpLimit(profile, suite);
        return warmupIterations(suite) + " x " + warmupTime(profile, suite) + " warm-up"
                + (limit.isZero() ? "" : " plus up to " + limit.toSeconds() + " s adaptive") + ", "
                + measuredIterations() + " x " + measuredTime(profile, suite) + " measurement";
    }

    private static Duration time(final TimeValue value) {
        return Duration.ofNanos(value.convertTo(TimeUnit.NANOSECONDS));
    }

    private static List<String> paramNames(final List<String> arguments) {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i + 1 < arguments.size(); i++) {
            if (arguments.get(i).equals("-p")) {
                final String name = arguments.get(i + 1).split("=", 2)[0];
                final String option = Params.OPTIONS.get(name);
                if (option != null) {
                    throw TransportException.badRequest("-p " + name + "=... is not supported: use " + option);
                }
                names.add(name);
            }
        }
        return List.copyOf(names);
    }

    private static String firstLine(final @Nullable String text) {
        return text == null ? "not understood" : text.lines().findFirst().orElse("not understood");
    }
}
