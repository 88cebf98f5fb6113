package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.runner.BundledPlugins;
import io.fizeau.bench.coordinator.runner.Plugin;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.jmh.ServerProfiler;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.PluginLoader;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.openjdk.jmh.Main;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/**
 * The entry point of {@code benchmarks.jar}. It takes JMH's options, accepts the names of suites, and enables
 * {@link LatencyProfiler}. It prints one table, unless an option asks for JMH's own output.
 */
public final class BenchmarksMain {
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    private BenchmarksMain() {}

    /**
     * Lists or runs benchmarks. Exits with 1 if a row of the table failed, and with 2 if the arguments are invalid.
     *
     * @param args JMH's options, and the names of suites or JMH's regular expressions.
     * @throws IOException if the results cannot be written.
     */
    public static void main(final String[] args) throws IOException {
        final int status = execute(List.of(args), System.out, System.err);
        if (status != 0) {
            System.exit(status);
        }
    }

    /** Returns the exit status. JMH's own output always goes to {@code System.out}. */
    static int execute(final List<String> args, final PrintStream out, final PrintStream err) throws IOException {
        if (args.isEmpty()) {
            SuiteListing.introduction().forEach(out::println);
            return 0;
        }
        try {
            return dispatch(args, out, err);
        } catch (final CommandLineOptionException | TransportException e) {
            err.println("benchmarks.jar: " + e.getMessage());
            return USAGE_ERROR;
        } catch (final RunnerException e) {
            err.println("benchmarks.jar: " + e.getMessage());
            if (e.getCause() != null) {
                err.println(e.getCause().getMessage());
            }
            Stream.of(e.getSuppressed()).forEach(reason -> err.println(reason.getMessage()));
            return FAILED;
        }
    }

    private static int dispatch(final List<String> args, final PrintStream out, final PrintStream err)
            throws CommandLineOptionException, IOException, RunnerException {
        final CommandLineOptions options = parse(args);
        final boolean isNamed = !options.getIncludes().isEmpty();
        if (options.shouldHelp() || options.shouldListProfilers() || options.shouldListResultFormats()) {
            runJmh(args);
        } else if (options.shouldList() && !isNamed) {
            SuiteListing.suites().forEach(out::println);
        } else if (options.shouldList() || options.shouldListWithParams()) {
            final List<String> names = isNamed ? options.getIncludes() : SuiteListing.labelsWithoutLink();
            runJmh(JmhSelection.of(names, options).select(args));
        } else if (!isNamed) {
            throw TransportException.badRequest("name a benchmark, such as roundtrip; -l lists them");
        } else {
            options.getIncludes().forEach(JmhSelection::requireNoLink);
            return measure(args, options, out, err);
        }
        return 0;
    }

    private static int measure(
            final List<String> args, final CommandLineOptions options, final PrintStream out, final PrintStream err)
            throws CommandLineOptionException, IOException, RunnerException {
        final List<Plugin> plugins = BundledPlugins.requiredBy(
                LaunchSettings.fromSystem().home(),
                options.getParameter(Params.TRANSPORT).orElse(List.of()),
                List.of());
        if (!plugins.isEmpty()) {
            Plugin.install(plugins);
        }
        final JmhSelection selection = JmhSelection.of(options.getIncludes(), options);
        final List<String> jmhArgs = new ArrayList<>(selection.select(args));
        jmhArgs.addAll(selection.defaultArguments());
        if (args.stream().noneMatch(arg -> arg.startsWith(LatencyProfiler.class.getName()))) {
            jmhArgs.addAll(List.of("-prof", LatencyProfiler.class.getName()));
        }
        final Optional<JmhLink> link = JmhLink.of(selection.rows());
        if (link.isEmpty()) {
            return run(selection, jmhArgs, options, out, err);
        }
        if (link.get().needsNamespace()) {
            return JmhLink.relaunch(args);
        }
        jmhArgs.addAll(List.of("-prof", LinkProfiler.class.getName()));
        final RunLink openLink = link.get().open();
        try (openLink) {
            return run(selection, jmhArgs, options, out, err);
        }
    }

    private static int run(
            final JmhSelection selection,
            final List<String> jmhArgs,
            final CommandLineOptions options,
            final PrintStream out,
            final PrintStream err)
            throws CommandLineOptionException, IOException, RunnerException {
        selection.describe().forEach(err::println);
        if (needsJmhOutput(options)) {
            new Runner(withPlugins(parse(jmhArgs))).run();
            return 0;
        }
        jmhArgs.addAll(List.of("-prof", ServerProfiler.class.getName()));
        final RowProgressFormat progress = new RowProgressFormat(selection, err);
        final Collection<RunResult> results = new Runner(withPlugins(parse(jmhArgs)), progress).run();
        if (!results.isEmpty()) {
            JmhResultTable.lines(results).forEach(out::println);
        }
        final int failedCount = progress.startedCount() - results.size();
        if (failedCount > 0) {
            err.println("benchmarks.jar: " + failedCount + " of " + progress.startedCount()
                    + " rows failed; -v NORMAL prints the stack traces");
            return FAILED;
        }
        return 0;
    }

    /** Adds the JVM options with which the forks find the installed plug-ins. */
    private static Options withPlugins(final Options options) {
        final List<String> jvmArgs = new ArrayList<>(PluginLoader.jvmArguments());
        if (jvmArgs.isEmpty()) {
            return options;
        }
        jvmArgs.addAll(options.getJvmArgsPrepend().orElse(List.of()));
        return new OptionsBuilder()
                .parent(options)
                .jvmArgsPrepend(jvmArgs.toArray(String[]::new))
                .build();
    }

    /** Returns whether an option configures JMH's output, or asks for results that the table lacks. */
    private static boolean needsJmhOutput(final CommandLineOptions options) {
        return options.verbosity().hasValue()
                || options.getOutput().hasValue()
                || options.getTimeUnit().hasValue()
                || !options.getProfilers().isEmpty()
                || !options.getBenchModes().isEmpty();
    }

    private static CommandLineOptions parse(final List<String> args) throws CommandLineOptionException {
        return new CommandLineOptions(args.toArray(String[]::new));
    }

    private static void runJmh(final List<String> args) throws IOException {
        Main.main(args.toArray(String[]::new));
    }
}
