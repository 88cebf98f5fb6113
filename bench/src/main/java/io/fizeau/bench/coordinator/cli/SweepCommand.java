package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.SweepProgress;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.GracefulShutdown;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.RunOutcome;
import io.fizeau.bench.coordinator.sweep.SloLimit;
import io.fizeau.bench.coordinator.sweep.SweepPlan;
import io.fizeau.bench.coordinator.sweep.SweepRunner;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.compare.ComparisonOptions;
import io.fizeau.results.document.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures latency against load, and searches for the highest sustainable rate. */
@Command(
        name = "sweep",
        description = "Finds the highest rate that each transport or variant sustains within a latency limit.",
        footer = {"", "Exits with 1 if a transport sustains no rate."},
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class SweepCommand extends MeasuringCommand {
    private static final List<String> ITERATION_OPTIONS = List.of("-wi", "-w", "-i", "-r");

    @Option(
            names = "--slo",
            split = ",",
            paramLabel = "LIMIT",
            description = "latency limits, such as p50=20us,p99.9=1ms; p50, p90, p99, p99.9, p99.99 or max")
    private List<String> slo = new ArrayList<>();

    @Option(names = "--from", paramLabel = "RATE", description = "the first rate in msg/s; default: ${DEFAULT-VALUE}")
    private String from = "1k";

    @Option(
            names = "--arrivals",
            paramLabel = "PROCESS",
            description = "the arrival process: constant, poisson or burst:N; default: ${DEFAULT-VALUE}")
    private String arrivals = "constant";

    @Option(
            names = "--precision",
            paramLabel = "PERCENT",
            description = "the width of the final bracket; default: ${DEFAULT-VALUE}")
    private String precision = "5%";

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "the forks that must agree on a rate near the limit; default: ${DEFAULT-VALUE}")
    private Integer rounds = 3;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description = "the measurement time of a fork, unless a percentile needs more; default: ${DEFAULT-VALUE}")
    private String time = "1s";

    SweepCommand(final LaunchSettings settings) {
        super(settings);
    }

    @Override
    Experiment experiment(final VariantSet variants, final List<String> jmhArguments) {
        final double firstRate = firstRate();
        ExperimentException.at("arrivals", () -> Arrivals.parse(arrivals, firstRate, 0));
        return experiment(
                variants, Profile.QUICK, List.of("openloop"), List.of(from), 1, "", false, withArrivals(jmhArguments));
    }

    @Override
    MeasurementJob measurement(final PreparedRun run) {
        final List<SloLimit> limits = ExperimentException.at("slo", () -> SloLimit.parse(slo));
        final double width =
                ExperimentException.at("precision", () -> OptionValues.parseFraction("--precision", precision, 1, 50));
        final Duration forkTime =
                ExperimentException.at("time", () -> OptionValues.parseDuration("--time", time, Duration.ofHours(1)));
        // The number of steps is unknown until the last one.
        final RunPlan rows = run.plan().with(run.plan().rows(), 0);
        final SweepPlan plan = new SweepPlan(
                rows, limits, firstRate(), arrivals, width, rounds, forkTime, withArrivals(jmhArguments()));
        return new MeasurementJob() {
            @Override
            public List<String> description() {
                return List.of("Sweep: " + NumberFormats.pluralize(rows.rows().size(), "row") + ", from " + from
                        + "/s until the rate" + (slo.isEmpty() ? "" : " or " + String.join(" or ", slo))
                        + " fails, to within " + precision + ", " + NumberFormats.pluralize(rounds, "fork") + " of "
                        + time
                        + " near the limit, about " + PreparedRun.formatRounded(plan.estimate()) + "; seed "
                        + rows.seed());
            }

            @Override
            public boolean hasBaseline() {
                return false;
            }

            @Override
            public int measure(final RunLink link, final GracefulShutdown interruption) {
                return SweepCommand.this.measure(run, plan, link, interruption);
            }
        };
    }

    private int measure(
            final PreparedRun run, final SweepPlan plan, final RunLink link, final GracefulShutdown interruption) {
        final RunFolder folder;
        final RunOutcome outcome;
        try (SweepProgress progress = new SweepProgress(settings.terminal())) {
            final RunMetadata metadata = run.metadata("sweep", progress, interruption);
            if (interruption.isRequested()) {
                return ExitStatus.INTERRUPTED;
            }
            folder = run.createFolder(metadata);
            outcome = new SweepRunner(plan, metadata, link, run.launches(), progress, interruption).run(folder);
        }
        settings.terminal().out().println();
        return run.reportResults(folder.path(), outcome, ComparisonOptions.DEFAULT, results -> ExitStatus.OK);
    }

    private double firstRate() {
        final double rate;
        try {
            rate = Arrivals.parseRate(from);
        } catch (final TransportException e) {
            throw new ExperimentException("from", "--from: " + e.getMessage());
        }
        return ExperimentException.at("from", () -> SweepPlan.checkInitialRate(rate));
    }

    private List<String> withArrivals(final List<String> jmh) {
        for (final String argument : jmh) {
            if (ITERATION_OPTIONS.contains(argument) || argument.startsWith("arrivals=")) {
                throw new ExperimentException(
                        ExperimentFile.JMH,
                        "JMH's " + argument + " is not supported in a sweep: use --time and --arrivals");
            }
        }
        return Stream.concat(jmh.stream(), Stream.of("-p", "arrivals=" + arrivals))
                .toList();
    }
}
