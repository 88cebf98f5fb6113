package io.fizeau.bench.plan;

import io.fizeau.bench.plan.Row.Params;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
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
    /** JMH's option to what is to be used in its place. */
    private static final Map<String, String> REFUSED = Map.ofEntries(
            Map.entry("-f", "each round is one fork: use --rounds"),
            Map.entry("-wf", "each round is one fork: use --rounds"),
            Map.entry("-o", "JMH's own output is in jmh.log of the run folder"),
            Map.entry("-rf", "the results are in the run folder"),
            Map.entry("-rff", "the results are in the run folder"),
            Map.entry("-bm", "a suite's mode is part of what it is"),
            Map.entry("-e", "use --suites"),
            Map.entry(
                    "-t",
                    "each benchmark has one loop, which accounts for each message: use -p clientThreads or -p"
                            + " connections"),
            Map.entry("-tg", "each benchmark has one loop, which accounts for each message"),
            Map.entry("-wmb", "each fork warms itself up"),
            Map.entry("-wm", "each fork warms itself up"));

    private static final int WARMUP_PARTS = 4;

    /** The limit of the adaptive warm-up, as a multiple of the profile's fixed warm-up. */
    private static final long WARM_UP_LIMIT_FACTOR = 10;

    /** The typical duration of the adaptive warm-up and of the waits for the JIT compilers, for estimates. */
    static final Duration COMPILING = Duration.ofMillis(4_650);

    private static final Set<String> PRINTS_ONLY = Set.of("-l", "-lp", "-lprof", "-lrf", "-h");

    /**
     * Parses them.
     *
     * @param arguments what follows {@code --}.
     * @throws TransportException if JMH does not know one, or it is not for a user of rounds to set.
     */
    public static JmhArguments parse(final List<String> arguments) {
        for (final String argument : arguments) {
            final String why = REFUSED.get(argument);
            if (why != null) {
                throw TransportException.badRequest("JMH's " + argument + " cannot be given to 'fizeau run': " + why);
            }
            if (PRINTS_ONLY.contains(argument)) {
                throw TransportException.badRequest("JMH's " + argument
                        + " measures nothing: use it with java -jar bench/target/benchmarks.jar " + argument);
            }
        }
        final CommandLineOptions options;
        try {
            options = new CommandLineOptions(arguments.toArray(new String[0]));
        } catch (final CommandLineOptionException e) {
            throw TransportException.badRequest(
                    "JMH does not understand '" + String.join(" ", arguments) + "': " + firstLine(e.getMessage()), e);
        }
        if (!options.getIncludes().isEmpty()) {
            throw TransportException.badRequest("'" + options.getIncludes().get(0)
                    + "' after '--' would choose benchmarks: use --suites (known: " + Suites.labels() + ")");
        }
        return new JmhArguments(options, paramNames(arguments));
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
                .orElse(TimeValue.milliseconds(TimeUnit.SECONDS.toMillis(profile.warmupSeconds(suite)) / parts));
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
                ? Duration.ZERO
                : Duration.ofSeconds(WARM_UP_LIMIT_FACTOR * profile.warmupSeconds(suite));
    }

    /** {@return how many iterations of a fork are measured} */
    public int measuredIterations() {
        return options.getMeasurementIterations().orElse(1);
    }

    /** {@return how long each of them is} */
    public TimeValue measuredTime(final Profile profile, final Suite suite) {
        return options.getMeasurementTime().orElse(TimeValue.seconds(profile.measuredSeconds(suite)));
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
                    throw TransportException.badRequest(
                            "-p " + name + "=... cannot be given to 'fizeau run': use " + option);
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
