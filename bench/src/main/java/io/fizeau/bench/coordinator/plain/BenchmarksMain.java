package io.fizeau.bench.coordinator.plain;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.link.RunLink;
import io.fizeau.bench.coordinator.run.HostInspector;
import io.fizeau.bench.coordinator.run.Relaunch;
import io.fizeau.bench.coordinator.runner.BundledPlugins;
import io.fizeau.bench.coordinator.runner.Plugin;
import io.fizeau.bench.jmh.LatencyProfiler;
import io.fizeau.bench.suite.BenchmarkEntries;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.CommandLineOptionException;
import org.openjdk.jmh.runner.options.CommandLineOptions;

/**
 * The entry point of {@code benchmarks.jar}. It takes JMH's options, accepts the names of suites, and enables
 * {@link LatencyProfiler}. It prints one table, after JMH's own output if an option asks for that.
 */
public final class BenchmarksMain {
    private static final int FAILED = 1;
    private static final int USAGE_ERROR = 2;

    private BenchmarksMain() {}

    /**
     * Lists or runs benchmarks. Exits with 1 if a row of the table failed, and with 2 if the arguments are invalid.
     *
     * @param args JMH's options, and the names of suites or JMH's regular expressions.
     */
    public static void main(final String[] args) {
        final int status = execute(List.of(args), System.out, System.err);
        if (status != 0) {
            System.exit(status);
        }
    }

    /** Returns the exit status. JMH's help always goes to {@code System.out}. */
    static int execute(final List<String> args, final PrintStream out, final PrintStream err) {
        if (args.isEmpty()) {
            SuiteListing.introduction().forEach(out::println);
            return 0;
        }
        try {
            return dispatch(args, out, err);
        } catch (final CommandLineOptionException | TransportException e) {
            err.println("benchmarks.jar: " + e.getMessage());
            return USAGE_ERROR;
        } catch (final IOException e) {
            err.println("benchmarks.jar: cannot write " + e.getMessage());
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
        final JmhCommandLine commandLine = JmhCommandLine.parse(args);
        final CommandLineOptions options = commandLine.options();
        final boolean isNamed = !options.getIncludes().isEmpty();
        if (options.shouldHelp()) {
            options.showHelp();
            out.println("  --plugin <path>             Your transport or layer, as for 'fizeau run'.");
            out.println();
            out.println(
                    "Not supported, because they would skew the results: " + JmhCommandLine.unsupportedOptions() + '.');
        } else if (options.shouldListProfilers()) {
            options.listProfilers();
        } else if (options.shouldListResultFormats()) {
            options.listResultFormats();
        } else if (options.shouldList() && !isNamed) {
            SuiteListing.suites().forEach(out::println);
        } else if (options.shouldList() || options.shouldListWithParams()) {
            final JmhSelection selection = select(commandLine);
            selection.listing(options.shouldListWithParams()).forEach(out::println);
            printSkipped(selection, err);
        } else if (!isNamed) {
            throw TransportException.badRequest("name a benchmark, such as roundtrip; -l lists them");
        } else {
            return measure(args, commandLine, out, err);
        }
        return 0;
    }

    /** Installs the plug-ins, and plans the rows. */
    private static JmhSelection select(final JmhCommandLine commandLine) {
        final List<Plugin> userPlugins =
                commandLine.plugins().stream().map(Plugin::find).toList();
        for (final Plugin plugin : userPlugins) {
            if (!BenchmarkEntries.installed()
                    .keySet()
                    .containsAll(plugin.benchmarks().keySet())) {
                throw TransportException.badRequest("the plug-in " + plugin.path()
                        + " has benchmarks, which the jar cannot load: use 'fizeau run --plugin'");
            }
        }
        final List<Plugin> bundledPlugins = BundledPlugins.requiredBy(
                LaunchSettings.fromSystem().home(),
                commandLine.params().getOrDefault(Params.TRANSPORT, List.of()),
                userPlugins);
        Plugin.install(
                Stream.concat(userPlugins.stream(), bundledPlugins.stream()).toList());
        final JmhSelection selection = JmhSelection.of(
                userPlugins.isEmpty()
                        ? commandLine
                        : commandLine.withDefault(Params.TRANSPORT, Plugin.defaultSpecs(userPlugins)),
                HostInspector.local());
        for (final Plugin plugin : userPlugins) {
            if (selection.rows().stream().noneMatch(plugin::isUsedBy)) {
                throw TransportException.badRequest("no row uses the plug-in " + plugin.path() + ": add "
                        + String.join(" or ", plugin.providedNames()) + " to -p transport");
            }
        }
        return selection;
    }

    private static void printSkipped(final JmhSelection selection, final PrintStream err) {
        selection.skipped().forEach(line -> err.println("Skipped " + line));
    }

    private static int measure(
            final List<String> args, final JmhCommandLine commandLine, final PrintStream out, final PrintStream err)
            throws IOException, RunnerException {
        final JmhSelection selection = select(commandLine);
        final Optional<JmhLink> link = JmhLink.of(selection.rows());
        if (link.filter(JmhLink::needsNamespace).isPresent()
                || selection.plans().stream()
                        .flatMap(plan -> plan.transports().stream())
                        .anyMatch(Relaunch::needsNamespace)) {
            return JmhLink.relaunch(args);
        }
        printSkipped(selection, err);
        final List<JmhRow> rows = selection.plans().stream()
                .flatMap(plan -> JmhRow.of(plan, commandLine).stream())
                .toList();
        final Optional<RunLink> openLink = link.map(JmhLink::open);
        try {
            final int failedCount = new JmhRun(commandLine, rows, openLink).run(out, err);
            if (failedCount > 0) {
                err.println("benchmarks.jar: " + failedCount + " of " + rows.size()
                        + " rows failed; -v NORMAL prints the stack traces");
            }
            return failedCount > 0 ? FAILED : 0;
        } finally {
            openLink.ifPresent(RunLink::close);
        }
    }
}
