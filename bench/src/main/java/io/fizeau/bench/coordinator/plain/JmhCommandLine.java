package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.link.JvmCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.WarmupMode;
import org.openjdk.jmh.util.Optional;

/**
 * The arguments of {@code benchmarks.jar}: JMH's, and {@code --plugin}. Immutable.
 *
 * @param shared the options without those that select rows or name the result file.
 * @param params the values of each {@code -p}.
 */
record JmhCommandLine(
        CommandLineOptions options, Options shared, Map<String, List<String>> params, List<String> plugins) {
    /** What {@link #parse} always rejects, for the help. */
    static final String REJECTED_OPTIONS = "-t, -tg, -opi, -bs, -wbs, -wm, -wmb, -si false, -bm ss";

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

    private void check() {
        rejectIf(options.getThreads().orElse(1) != 1, "-t", JmhArguments.THREADS_HINT);
        rejectIf(options.getThreadGroups().hasValue(), "-tg", JmhArguments.THREADS_HINT);
        final String counting = "each benchmark counts its own messages";
        rejectIf(options.getOperationsPerInvocation().hasValue(), "-opi", counting);
        rejectIf(options.getMeasurementBatchSize().orElse(1) != 1, "-bs", counting);
        rejectIf(options.getWarmupBatchSize().orElse(1) != 1, "-wbs", counting);
        final String warmUp = "a fork warms up only its own client and server; use -wi and -w";
        rejectIf(options.getWarmupMode().orElse(WarmupMode.INDI) != WarmupMode.INDI, "-wm", warmUp);
        rejectIf(!options.getWarmupIncludes().isEmpty(), "-wmb", warmUp);
        rejectIf(!options.shouldSyncIterations().orElse(true), "-si false", JmhArguments.SYNC_HINT);
        rejectIf(
                options.getBenchModes().stream().anyMatch(List.of(Mode.SingleShotTime, Mode.All)::contains),
                "-bm with single shots",
                "use thrpt, avgt or sample");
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

    /** JMH's builder can only add to these values of its parent. */
    private static final class SharedOptions extends CommandLineOptions {
        private static final long serialVersionUID = 1;

        SharedOptions(final List<String> arguments) throws CommandLineOptionException {
            super(arguments.toArray(String[]::new));
        }

        @Override
        public List<String> getIncludes() {
            return List.of();
        }

        @Override
        public List<String> getExcludes() {
            return List.of();
        }

        @Override
        public Optional<Collection<String>> getParameter(final String name) {
            return Optional.none();
        }

        @Override
        public Optional<String> getResult() {
            return Optional.none();
        }

        @Override
        public Optional<ResultFormatType> getResultFormat() {
            return Optional.none();
        }
    }
}
