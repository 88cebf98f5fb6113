package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.KeyProvisioner;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.run.Relaunch;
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
import io.fizeau.transports.link.namespace.NetworkNamespace;
import io.fizeau.transports.multicast.MulticastOptions;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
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
    private static final int MAX_SHOWN_REASONS = 2;
    private static final long LOG_INTERVAL_NS = TimeUnit.SECONDS.toNanos(5);
    private static final String CLEAR_LINE = "\r\033[K";

    private final Terminal terminal;
    private final Path home;
    private final List<String> commandLine;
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

    @Option(names = "--skipped", description = "show why tests were skipped")
    private boolean showSkipped;

    private int testCount; // written by showProgress, as is lastProgressNs
    private int failedCount;
    private long lastProgressNs = System.nanoTime();

    @Mixin
    private PluginOption pluginOption = new PluginOption();

    CheckCommand(final LaunchSettings settings) {
        this.terminal = settings.terminal();
        this.home = settings.home();
        this.commandLine = settings.commandLine();
        this.cacheDirectory = settings.cacheDirectory().resolve("tck");
    }

    @Override
    public Integer call() {
        final Transports registry = pluginOption.transportsFor(home, spec);
        final ConfiguredTransport transport = registry.resolve(spec);
        if (!TckResults.appliesTo(transport)) {
            throw TransportException.badRequest("the TCK does not apply to "
                    + transport.transport().name() + ", which sends only the request of 'fizeau run --url'");
        }
        final Availability availability = transport.availability();
        if (!availability.isAvailable()) {
            throw TransportException.badRequest(spec + " cannot run here: " + availability.reason());
        }
        if (repetitions < 1) {
            throw TransportException.badRequest("--repeat " + repetitions + " must be at least 1");
        }
        if (Relaunch.needsNamespace(transport)) {
            final Availability namespace = NetworkNamespace.availability();
            if (!namespace.isAvailable()) {
                throw TransportException.badRequest(
                        spec + " cannot run here: " + MulticastOptions.withoutNamespace(namespace));
            }
            return Relaunch.inNamespace(commandLine);
        }
        KeyProvisioner.prepare(transport, terminal.out());
        transport.checkProcess();
        final List<TckTestResult> results = new ArrayList<>();
        try (GracefulShutdown shutdown = new GracefulShutdown()) {
            for (int repetition = 0; repetition < repetitions && !shutdown.isRequested(); repetition++) {
                results.addAll(shutdown.runInterruptibly(() -> TckRunner.run(
                                spec, Thread.currentThread().getContextClassLoader(), testFilter, this::showProgress)
                        .results()));
                if (results.isEmpty()) {
                    throw TransportException.badRequest(
                            "--only " + testFilter + " matches no TCK test; a failure shows the name of its test");
                }
            }
            final TckReport report = new TckReport(spec, results);
            if (testFilter.isEmpty() && !shutdown.isRequested()) {
                // Cached for the next 'fizeau run'.
                new TckCache(cacheDirectory).store(transport.spec().text(), TckResults.toEntry(report));
            }
            terminal.out().print(terminal.isInteractive() ? CLEAR_LINE : "");
            return summarize(report);
        }
    }

    /** Prints the failures, the warnings, the skipped tests by reason, and the verdict. */
    private int summarize(final TckReport report) {
        final PrintStream out = terminal.out();
        print(report.withStatus(TckTestStatus.FAILED), "FAILED");
        print(report.withStatus(TckTestStatus.WARNING), "warning");
        final Map<String, Long> skipCounts = report.withStatus(TckTestStatus.SKIPPED).stream()
                .collect(Collectors.groupingBy(TckTestResult::reason, TreeMap::new, Collectors.counting()));
        final String verdict = report.isPassed()
                ? "meets its guarantees"
                : report.count(TckTestStatus.FAILED) == 0 ? "NOTHING WAS TESTED" : "VIOLATES its guarantees";
        out.println(spec + ": " + verdict + ". " + report.count(TckTestStatus.PASSED) + " passed, "
                + report.count(TckTestStatus.FAILED) + " failed, " + report.count(TckTestStatus.WARNING)
                + " with a warning, " + report.count(TckTestStatus.SKIPPED) + " skipped");
        if (showSkipped) {
            skipCounts.forEach((reason, count) -> out.println("  " + count + " skipped: " + reason));
        }
        return report.isPassed() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    /** Prints each test once, with the reasons of its first configurations. */
    private void print(final List<TckTestResult> results, final String label) {
        results.stream()
                .collect(Collectors.groupingBy(TckTestResult::test, LinkedHashMap::new, Collectors.toList()))
                .forEach((test, attempts) -> {
                    terminal.out()
                            .println(label
                                    + ' '
                                    + test
                                    + (attempts.size() > 1 ? " (" + attempts.size() + " times)" : ""));
                    attempts.stream()
                            .limit(MAX_SHOWN_REASONS)
                            .map(result -> (result.config().isEmpty() ? "" : result.config() + ": ")
                                    + result.reason()
                                    + '\n'
                                    + result.trace())
                            .flatMap(String::lines)
                            .forEach(line -> terminal.out().println("    " + line));
                });
    }

    /** Redraws one line on a terminal. A log gets a line every few seconds, on standard error. */
    private void showProgress(final TckTestResult result) {
        failedCount += result.status() == TckTestStatus.FAILED ? 1 : 0;
        final String line = "Checking " + spec + ": test " + ++testCount
                + (failedCount > 0 ? " (" + failedCount + " failed), " : ", ") + result.test();
        if (terminal.isInteractive()) {
            terminal.out().print(CLEAR_LINE + terminal.truncate(line));
        } else if (System.nanoTime() - lastProgressNs > LOG_INTERVAL_NS) {
            lastProgressNs = System.nanoTime();
            System.err.println(line);
        }
    }
}
