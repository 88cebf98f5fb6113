package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.KeyProvisioner;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.runner.TckCache;
import io.fizeau.bench.coordinator.runner.TckResults;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.TckReport;
import io.fizeau.core.tck.TckRunner;
import io.fizeau.core.tck.TckTestResult;
import io.fizeau.core.tck.TckTestStatus;
import io.fizeau.core.transport.Availability;
import io.fizeau.results.cli.ExitStatus;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the TCK on a transport. */
@Command(
        name = "check",
        description = "Runs the conformance tests (TCK), which check the guarantees that a transport declares.",
        footer =
                "Exit status: 0 if all tests pass, 1 if a test failed, 2 for bad input or a transport that cannot run here.",
        mixinStandardHelpOptions = true)
final class CheckCommand implements Callable<Integer> {
    private final Terminal terminal;
    private final Path home;
    private final Path cacheDirectory;

    @Parameters(paramLabel = "SPEC", description = "the transport, such as tcp-nio or aeron-udp?mtu=8192")
    private String spec = "";

    @Option(
            names = "--only",
            paramLabel = "TEST",
            description = "run only the tests whose name contains this text, such as Retry")
    private String testFilter = "";

    @Option(
            names = "--repeat",
            defaultValue = "1",
            paramLabel = "N",
            description = "run the tests N times, to find an intermittent failure; default: ${DEFAULT-VALUE}")
    private int repetitions;

    @Mixin
    private PluginOption pluginOption = new PluginOption();

    CheckCommand(final LaunchSettings settings) {
        this.terminal = settings.terminal();
        this.home = settings.home();
        this.cacheDirectory = settings.cacheDirectory().resolve("tck");
    }

    @Override
    public Integer call() {
        final Transports registry = pluginOption.transportsFor(home, spec);
        final ConfiguredTransport transport = registry.resolve(spec);
        final Availability availability = transport.availability();
        if (!availability.isAvailable()) {
            throw TransportException.badRequest(spec + " cannot run here: " + availability.reason());
        }
        if (repetitions < 1) {
            throw TransportException.badRequest("--repeat " + repetitions + " must be at least 1");
        }
        KeyProvisioner.prepare(registry, transport, terminal.out());
        terminal.out().println("Checking " + spec + " (passed/run, each test in every threading mode) ...");
        final TckProgressPrinter printer = new TckProgressPrinter(terminal);
        final List<TckTestResult> results = new ArrayList<>();
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            for (int repetition = 0; repetition < repetitions && !shutdown.isRequested(); repetition++) {
                results.addAll(shutdown.runInterruptibly(() -> TckRunner.run(
                                spec, Thread.currentThread().getContextClassLoader(), testFilter, printer::add)
                        .results()));
                if (results.isEmpty()) {
                    throw TransportException.badRequest("--only " + testFilter
                            + " matches no TCK test: without it, 'fizeau check " + spec + "' shows all names");
                }
            }
            final TckReport report = new TckReport(spec, results);
            if (testFilter.isEmpty() && !shutdown.isRequested()) {
                // Cached for the next 'fizeau run'.
                new TckCache(cacheDirectory).store(transport.spec().text(), TckResults.toEntry(report));
            }
            printer.printCurrentTest();
            return summarize(report);
        }
    }

    private int summarize(final TckReport report) {
        final String verdict = report.isPassed()
                ? "meets its guarantees"
                : report.count(TckTestStatus.FAILED) == 0 ? "NOTHING WAS TESTED" : "VIOLATES its guarantees";
        terminal.out()
                .println(spec + ": " + verdict + ". " + report.count(TckTestStatus.PASSED) + " passed, "
                        + report.count(TckTestStatus.FAILED) + " failed, " + report.count(TckTestStatus.WARNING)
                        + " with a warning, "
                        + report.count(TckTestStatus.SKIPPED) + " skipped");
        return report.isPassed() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    /**
     * Prints the progress of a TCK run: one line per test, after it has run in all threading modes. Not thread-safe.
     */
    private static final class TckProgressPrinter {
        private static final int MAX_SHOWN_REASONS = 4;
        private static final String CLEAR_LINE = "\r\033[K";

        private final Terminal terminal;
        private final List<TckTestResult> currentResults = new ArrayList<>();
        private int testCount;

        TckProgressPrinter(final Terminal terminal) {
            this.terminal = terminal;
        }

        void add(final TckTestResult result) {
            if (!currentResults.isEmpty() && !currentResults.get(0).test().equals(result.test())) {
                printCurrentTest();
            }
            currentResults.add(result);
            testCount++;
            if (terminal.isInteractive()) {
                terminal.out().print(CLEAR_LINE + terminal.truncate("  " + testCount + " tests  " + result.name()));
            }
        }

        /** Prints the result of the current test. */
        void printCurrentTest() {
            if (currentResults.isEmpty()) {
                return;
            }
            final Set<String> reasons = new LinkedHashSet<>();
            double seconds = 0;
            for (final TckTestResult result : currentResults) {
                seconds += result.duration().toNanos() / 1e9;
                if (result.status() == TckTestStatus.FAILED || result.status() == TckTestStatus.WARNING) {
                    reasons.add((result.config().isEmpty() ? "" : result.config() + ": ")
                            + result.reason()
                            + '\n'
                            + result.trace());
                } else if (result.status() == TckTestStatus.SKIPPED) {
                    reasons.add("skipped: " + result.reason());
                }
            }
            final TckReport report = new TckReport("", currentResults);
            final String verdict = report.count(TckTestStatus.FAILED) > 0
                    ? "FAILED"
                    : report.count(TckTestStatus.WARNING) > 0
                            ? "warning"
                            : report.count(TckTestStatus.PASSED) > 0 ? "passed" : "skipped";
            terminal.out()
                    .printf(
                            Locale.ROOT,
                            "%s  %-7s %3d/%-3d %6.2f s  %s%n",
                            terminal.isInteractive() ? CLEAR_LINE : "",
                            verdict,
                            report.count(TckTestStatus.PASSED),
                            currentResults.size(),
                            seconds,
                            currentResults.get(0).test());
            reasons.stream()
                    .limit(MAX_SHOWN_REASONS)
                    .flatMap(String::lines)
                    .forEach(line -> terminal.out().println("            " + line));
            if (reasons.size() > MAX_SHOWN_REASONS) {
                terminal.out().println("            and " + (reasons.size() - MAX_SHOWN_REASONS) + " more");
            }
            currentResults.clear();
        }
    }
}
