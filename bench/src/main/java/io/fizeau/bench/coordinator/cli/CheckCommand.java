package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.Keys;
import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.runner.Interruption;
import io.fizeau.bench.coordinator.runner.KitVerdicts;
import io.fizeau.bench.coordinator.runner.KitVerdicts.KitCache;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.tck.KitReport;
import io.fizeau.core.tck.KitReport.Outcome;
import io.fizeau.core.tck.KitReport.Result;
import io.fizeau.core.tck.KitRunner;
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
    private final Path cache;

    @Parameters(paramLabel = "SPEC", description = "the transport, such as tcp-nio or aeron-udp?mtu=8192")
    private String spec = "";

    @Option(names = "--only", paramLabel = "TEST", description = "only tests whose name contains this, such as Retry")
    private String only = "";

    @Option(
            names = "--repeat",
            defaultValue = "1",
            paramLabel = "N",
            description = "repeat the tests, to find an intermittent failure; default: ${DEFAULT-VALUE}")
    private int repeat;

    @Mixin
    private PluginOption options = new PluginOption();

    CheckCommand(final LaunchSettings settings) {
        this.terminal = settings.terminal();
        this.cache = settings.cache().resolve("kit");
    }

    @Override
    public Integer call() {
        final Transports registry = options.transports();
        final ConfiguredTransport transport = registry.resolve(spec);
        final Availability availability = transport.availability();
        if (!availability.isAvailable()) {
            throw TransportException.badRequest(spec + " cannot run here: " + availability.reason());
        }
        if (repeat < 1) {
            throw TransportException.badRequest("--repeat " + repeat + " must be at least 1");
        }
        Keys.prepare(registry, transport, terminal.out());
        terminal.out().println("Checking " + spec + " (passed/run, each test in every threading mode) ...");
        final KitLines lines = new KitLines(terminal);
        final List<Outcome> outcomes = new ArrayList<>();
        try (Interruption interruption = new Interruption()) {
            for (int count = 0; count < repeat && !interruption.isRequested(); count++) {
                outcomes.addAll(interruption.interruptibly(
                        () -> KitRunner.run(spec, Thread.currentThread().getContextClassLoader(), only, lines::add)
                                .outcomes()));
                if (outcomes.isEmpty()) {
                    throw TransportException.badRequest("--only " + only
                            + " matches no TCK test: without it, 'fizeau check " + spec + "' shows all names");
                }
            }
            final KitReport report = new KitReport(spec, outcomes);
            if (only.isEmpty() && !interruption.isRequested()) {
                // The next 'fizeau run' goes by it.
                new KitCache(cache).keep(transport.spec().text(), KitVerdicts.of(report));
            }
            lines.finish();
            return summarise(report);
        }
    }

    private int summarise(final KitReport report) {
        final String verdict = report.isPassed()
                ? "meets its guarantees"
                : report.count(Result.FAILED) == 0 ? "NOTHING WAS TESTED" : "VIOLATES its guarantees";
        terminal.out()
                .println(spec + ": " + verdict + ". " + report.count(Result.PASSED) + " passed, "
                        + report.count(Result.FAILED) + " failed, " + report.count(Result.REMARK) + " with a warning, "
                        + report.count(Result.SKIPPED) + " skipped");
        return report.isPassed() ? ExitStatus.OK : ExitStatus.FAILED;
    }

    /** Shows a run of the kit while it goes on: a line for each test, once all ways of driving it are through. Used by one thread. */
    private static final class KitLines {
        private static final int SHOWN_REASONS = 4;
        private static final String CLEAR_LINE = "\r\033[K";

        private final Terminal terminal;
        private final List<Outcome> current = new ArrayList<>();
        private int count;

        KitLines(final Terminal terminal) {
            this.terminal = terminal;
        }

        void add(final Outcome outcome) {
            if (!current.isEmpty() && !current.get(0).test().equals(outcome.test())) {
                finish();
            }
            current.add(outcome);
            count++;
            if (terminal.isInteractive()) {
                terminal.out().print(CLEAR_LINE + terminal.fit("  " + count + " tests  " + outcome.name()));
            }
        }

        /** Shows the test that the last outcomes belong to. */
        void finish() {
            if (current.isEmpty()) {
                return;
            }
            final Set<String> reasons = new LinkedHashSet<>();
            double seconds = 0;
            for (final Outcome outcome : current) {
                seconds += outcome.duration().toNanos() / 1e9;
                if (outcome.result() == Result.FAILED || outcome.result() == Result.REMARK) {
                    reasons.add((outcome.way().isEmpty() ? "" : outcome.way() + ": ")
                            + outcome.reason()
                            + '\n'
                            + outcome.steps());
                } else if (outcome.result() == Result.SKIPPED) {
                    reasons.add("skipped: " + outcome.reason());
                }
            }
            final KitReport report = new KitReport("", current);
            final String verdict = report.count(Result.FAILED) > 0
                    ? "FAILED"
                    : report.count(Result.REMARK) > 0
                            ? "warning"
                            : report.count(Result.PASSED) > 0 ? "passed" : "skipped";
            terminal.out()
                    .printf(
                            Locale.ROOT,
                            "%s  %-7s %3d/%-3d %6.2f s  %s%n",
                            terminal.isInteractive() ? CLEAR_LINE : "",
                            verdict,
                            report.count(Result.PASSED),
                            current.size(),
                            seconds,
                            current.get(0).test());
            reasons.stream()
                    .limit(SHOWN_REASONS)
                    .flatMap(String::lines)
                    .forEach(line -> terminal.out().println("            " + line));
            if (reasons.size() > SHOWN_REASONS) {
                terminal.out().println("            and " + (reasons.size() - SHOWN_REASONS) + " more");
            }
            current.clear();
        }
    }
}
