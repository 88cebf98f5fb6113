package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.jmh.SharedOptions;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.JvmCommand;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.WarmupMode;

/**
 * The arguments of {@code benchmarks.jar}: JMH's, and {@code --plugin}. Immutable.
 *
 * @param shared the options without those that select rows or name the result file.
 * @param params the values of each {@code -p}.
 */
record JmhCommandLine(
        CommandLineOptions options, Options shared, Map<String, List<String>> params, List<String> plugins) {
    private static final String COUNTING_HINT = "each benchmark counts its own messages";
    private static final String WARM_UP_HINT = "a fork warms up only its own client and server; use -wi and -w";
    private static final List<Unsupported> UNSUPPORTED = List.of(
            new Unsupported("-t", jmh -> jmh.getThreads().orElse(1) != 1, JmhArguments.THREADS_HINT),
            new Unsupported("-tg", jmh -> jmh.getThreadGroups().hasValue(), JmhArguments.THREADS_HINT),
            new Unsupported("-opi", jmh -> jmh.getOperationsPerInvocation().hasValue(), COUNTING_HINT),
            new Unsupported("-bs", jmh -> jmh.getMeasurementBatchSize().orElse(1) != 1, COUNTING_HINT),
            new Unsupported("-wbs", jmh -> jmh.getWarmupBatchSize().orElse(1) != 1, COUNTING_HINT),
            new Unsupported("-wm", jmh -> jmh.getWarmupMode().orElse(WarmupMode.INDI) != WarmupMode.INDI, WARM_UP_HINT),
            new Unsupported("-wmb", jmh -> !jmh.getWarmupIncludes().isEmpty(), WARM_UP_HINT),
            new Unsupported("-si false", jmh -> !jmh.shouldSyncIterations().orElse(true), JmhArguments.SYNC_HINT),
            new Unsupported(
                    "-bm ss",
                    jmh -> jmh.getBenchModes().stream().anyMatch(List.of(Mode.SingleShotTime, Mode.All)::contains),
                    "use thrpt, avgt or sample"));

    private static final String PLUGIN = "--plugin";

    /** Parses the arguments. Throws a {@link TransportException} for an option that would falsify the results, or have no effect. */
    static JmhCommandLine parse(final List<String> arguments) throws CommandLineOptionException {
        final List<String> plugins = new ArrayList<>();
        final List<String> ofJmh = new ArrayList<>();
        for (final Iterator<String> words = arguments.iterator(); words.hasNext(); ) {
            final String word = words.next();
            if (word.startsWith(PLUGIN + '=')) {
                plugins.add(word.substring(PLUGIN.length() + 1));
            } else if (word.equals(PLUGIN)) {
                if (!words.hasNext()) {
                    throw TransportException.badRequest(
                            PLUGIN + " needs a jar, a directory of jars or a built Maven project");
                }
                plugins.add(words.next());
            } else {
                ofJmh.add(word);
            }
        }
        final CommandLineOptions options = new CommandLineOptions(ofJmh.toArray(String[]::new));
        // JMH does not list the names, and accepts -p NAME=, -p=NAME= and -pNAME=.
        final Map<String, List<String>> params = new LinkedHashMap<>();
        ofJmh.stream()
                .map(word -> word.replaceFirst("^--?p=?", "").split("=", 2)[0])
                .filter(name -> options.getParameter(name).hasValue())
                .forEach(name ->
                        params.put(name, List.copyOf(options.getParameter(name).get())));
        final JmhCommandLine commandLine = new JmhCommandLine(options, new SharedOptions(ofJmh), params, plugins);
        commandLine.check();
        return commandLine;
    }

    /** Returns the options that {@link #parse} always rejects, for the help. */
    static String unsupportedOptions() {
        return UNSUPPORTED.stream().map(Unsupported::name).collect(Collectors.joining(", "));
    }

    private void check() {
        UNSUPPORTED.forEach(option -> rejectIf(option.isSet().test(options), option.name(), option.reason()));
        rejectIf(
                options.getForkCount().orElse(1) == 0
                        && (options.getJvm().hasValue() || !jvmArgs().isEmpty() || params.containsKey(Params.IMPAIR)),
                "-f 0",
                "JVM options and -p impair need a fork");
    }

    private static void rejectIf(final boolean isRejected, final String option, final String reason) {
        if (isRejected) {
            throw TransportException.badRequest("JMH's " + option + " is not supported: " + reason);
        }
    }

    /** Returns a copy with values for a parameter, unless a {@code -p} sets it. */
    JmhCommandLine withDefault(final String param, final List<String> values) {
        final Map<String, List<String>> allParams = new LinkedHashMap<>(params);
        allParams.putIfAbsent(param, values);
        return new JmhCommandLine(options, shared, allParams, plugins);
    }

    /** Returns the JVM options of all three {@code -jvmArgs*}. */
    List<String> jvmArgs() {
        return JvmCommand.normalize(
                Stream.of(options.getJvmArgsPrepend(), options.getJvmArgs(), options.getJvmArgsAppend())
                        .flatMap(words -> words.orElse(List.of()).stream())
                        .toList());
    }

    /** Returns whether an option configures JMH's output, or asks for results that the table lacks. */
    boolean needsJmhOutput() {
        return options.verbosity().hasValue()
                || options.getOutput().hasValue()
                || options.getTimeUnit().hasValue()
                || !options.getProfilers().isEmpty()
                || !options.getBenchModes().isEmpty();
    }

    private record Unsupported(String name, Predicate<Options> isSet, String reason) {}
}
