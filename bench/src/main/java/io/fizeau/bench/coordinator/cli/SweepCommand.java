package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.SweepProgress;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.sweep.SweepPlan;
import io.fizeau.bench.coordinator.sweep.SweepRunner;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.suite.LoadModel;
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
    private static final String DEFAULT_ARRIVALS = "constant";
    private static final List<String> ITERATION_OPTIONS = List.of("-wi", "-w", "-i", "-r");

    @Option(
            names = "--suites",
            split = ",",
            paramLabel = "SUITE",
            description = "the open-loop suite whose rate is raised; default: openloop")
    private List<String> suites = new ArrayList<>();

    @Option(
            names = "--slo",
            split = ",",
            paramLabel = "LIMIT",
            description =
                    "the latency limits (SLOs), such as p50=20us,p99.9=1ms; each applies to p50, p90, p99, p99.9, p99.99 or max")
    private List<String> slo = new ArrayList<>();

    @Option(names = "--from", paramLabel = "RATE", description = "the initial rate in msg/s; default: ${DEFAULT-VALUE}")
    private String initialRateText = "1k";

    @Option(
            names = "--arrivals",
            paramLabel = "PROCESS",
            description = "the arrival process: constant, poisson or burst:N; default: ${DEFAULT-VALUE}")
    private String arrivals = DEFAULT_ARRIVALS;

    @Option(
            names = "--precision",
            paramLabel = "PERCENT",
            description =
                    "the relative width of the search interval at which the search stops; default: ${DEFAULT-VALUE}")
    private String precision = "5%";

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "the number of forks that must agree on a rate near the limit; default: ${DEFAULT-VALUE}")
    private Integer rounds = 3;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "the measurement time of each fork, extended if a percentile needs more samples; default: ${DEFAULT-VALUE}")
    private String measurementTime = "1s";

    SweepCommand(final LaunchSettings settings) {
        super(settings);
    }

    @Override
    String presetName(final boolean selectsAnything) {
        return Presets.QUICK;
    }

    @Override
    Experiment experiment(final VariantSet variants, final List<String> jmhArguments) {
        final double initialRate = initialRate();
        ExperimentException.attributeTo("arrivals", () -> Arrivals.parse(arrivals, initialRate, 0));
        return experiment(
                variants, List.of(suite()), List.of(initialRateText), 1, "", false, withArrivals(jmhArguments));
    }

    @Override
    MeasurementJob measurementJob(final PreparedRun run) {
        final List<SloLimit> limits = ExperimentException.attributeTo("slo", () -> SloLimit.parse(slo));
        final double relativeWidth = ExperimentException.attributeTo(
                "precision", () -> OptionValues.parseFraction("--precision", precision, 1, 50));
        final Duration forkTime = ExperimentException.attributeTo(
                "time", () -> OptionValues.parseDuration("--time", measurementTime, Duration.ofHours(1)));
        // The number of rounds is unknown until the sweep ends.
        final RunPlan runPlan = run.plan().withRows(run.plan().rows(), 0);
        final SweepPlan plan = new SweepPlan(
                runPlan,
                limits,
                initialRate(),
                arrivals,
                relativeWidth,
                rounds,
                forkTime,
                withArrivals(jmhArguments()));
        return new MeasurementJob() {
            @Override
            public List<String> description() {
                return List.of("Sweep: "
                        + NumberFormats.pluralize(runPlan.rows().size(), "row") + ", from " + initialRateText
                        + "/s until the rate" + (slo.isEmpty() ? "" : " or " + String.join(" or ", slo))
                        + " fails, to within " + precision + ", " + NumberFormats.pluralize(rounds, "fork") + " of "
                        + measurementTime
                        + " near the limit, about " + NumberFormats.estimate(plan.estimatedDuration()) + "; seed "
                        + runPlan.seed());
            }

            @Override
            public List<String> forkDescription() {
                return List.of();
            }

            @Override
            public boolean hasBaseline() {
                return false;
            }

            @Override
            public int measure(final RunLink link, final GracefulShutdown shutdown) {
                return SweepCommand.this.measure(run, plan, link, shutdown);
            }
        };
    }

    private int measure(
            final PreparedRun run, final SweepPlan plan, final RunLink link, final GracefulShutdown shutdown) {
        final RunFolder folder;
        final RunOutcome outcome;
        try (SweepProgress progress = new SweepProgress(settings.terminal().onStandardError())) {
            final RunMetadata metadata = run.metadata("sweep", RunChecks.DEFAULT, progress, shutdown);
            if (shutdown.isRequested()) {
                return ExitStatus.INTERRUPTED;
            }
            folder = run.createFolder(metadata);
            outcome = new SweepRunner(plan, metadata, link, run.launches(), progress, shutdown).run(folder);
        }
        settings.terminal().out().println();
        return PreparedRun.reportResults(settings.terminal().out(), folder.path(), outcome);
    }

    /** Returns the selected suite. It must be an open loop that needs no emulated link of its own. */
    private String suite() {
        final List<String> labels = Suites.labels(suite ->
                suite.descriptor().loop() == LoadModel.OPEN && !suite.linkUse().isRequired());
        if (suites.size() > 1 || !labels.containsAll(suites)) {
            throw new ExperimentException(
                    "suites",
                    "--suites " + String.join(",", suites) + " cannot be swept: select one of "
                            + String.join(", ", labels));
        }
        return suites.isEmpty() ? TransportSuites.OPEN_LOOP.label() : suites.get(0);
    }

    private double initialRate() {
        final double rate;
        try {
            rate = Arrivals.parseRate(initialRateText);
        } catch (final TransportException e) {
            throw new ExperimentException("from", "--from: " + e.getMessage());
        }
        return ExperimentException.attributeTo("from", () -> SweepPlan.checkInitialRate(rate));
    }

    private List<String> withArrivals(final List<String> jmhArguments) {
        for (final String argument : jmhArguments) {
            if (ITERATION_OPTIONS.contains(argument) || argument.startsWith("arrivals=")) {
                throw new ExperimentException(
                        ExperimentFile.JMH,
                        "JMH's " + argument + " is not supported in a sweep: use --time and --arrivals");
            }
        }
        if (options.workloadOptions.trace().isPresent() && arrivals.equals(DEFAULT_ARRIVALS)) {
            return jmhArguments;
        }
        return Stream.concat(jmhArguments.stream(), Stream.of("-p", "arrivals=" + arrivals))
                .toList();
    }
}
