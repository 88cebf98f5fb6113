package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.ProgressListeners;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.ProfileRunner;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.SuiteRunner;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.SequentialStop;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures an experiment in interleaved rounds, and compares its variants with the baseline. */
@Command(
        name = "run",
        description =
                "Measures transports, variants or JMH jars in interleaved rounds, and compares them with a baseline.",
        footer = {
            "",
            "Examples:",
            "  fizeau run --transports 'aeron-udp,aeron-udp?mtu=8192'",
            "  fizeau run --against main --suites roundtrip --fail-on-regression",
            "  fizeau run target/benchmarks.jar --against main -- Parser",
            "  fizeau run docs/examples/g1-or-zgc.yaml --dry-run"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class RunCommand extends MeasuringCommand {
    @Option(
            names = "--suites",
            split = ",",
            paramLabel = "SUITE",
            completionCandidates = SuiteNames.class,
            description =
                    "the suites to run, as 'fizeau list' names them, or Class.method of a benchmark; default: the preset's suites that support the workload")
    private List<String> suites = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description =
                    "the variant, transport, policy or codec with which the others are compared; default: the first")
    private String baseline = "";

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "RATE",
            description = "offered rates in msg/s, such as 10k,100k")
    private List<String> rates = new ArrayList<>();

    @Option(
            names = "--preset",
            paramLabel = "PRESET",
            completionCandidates = Presets.class,
            description =
                    "the defaults for rounds, times, suites and transports: one of ${COMPLETION-CANDIDATES} (the files"
                            + " in config/presets), or a file; default: overview if nothing is selected, otherwise quick")
    private String preset = "";

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description =
                    "a fixed number of forks for each row; default: set by the preset, or with variants or --against,"
                            + " as many as a verdict needs")
    private @Nullable Integer rounds;

    @Option(
            names = "--precision",
            paramLabel = "PERCENT",
            description =
                    "add rounds until the half-width of each confidence interval is at most this percentage, such as 1%%")
    private String precision = "";

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description =
                    "the maximum time to add rounds for a verdict or --precision, such as 5m; default: set by the preset")
    private String timeLimit = "";

    @Option(
            names = "--no-slices",
            description = "run one fork at a time instead of alternating in time slices; less precise, but needed to"
                    + " compare the tail latency of different transports, and p99.9 or beyond")
    private boolean isUnsliced;

    @Option(
            names = "--fail-on-regression",
            description =
                    "exit with 1 on a significant regression or a failed fork, and with 3 unless a regression beyond --threshold is excluded")
    private boolean failOnRegression;

    @Option(
            names = "--metric",
            split = ",",
            paramLabel = "ID",
            description = "the metrics to compare, such as p99.9; default: the primary metrics of each suite")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--threshold",
            paramLabel = "PERCENT",
            description =
                    "the equivalence and non-inferiority margin, such as 2%%; default: 3%% for a verdict, 10%% for tails and for the gate to pass")
    private String threshold = "";

    @Option(names = "--strict", description = "exit with 3 if a row is invalid")
    private boolean isStrict;

    @Option(
            names = "--flamegraph",
            description = "profile in extra forks, name the frames that grew, and add flame graphs to the report")
    private boolean isProfiling;

    @Option(
            names = "--build-command",
            order = 1,
            paramLabel = "COMMAND",
            description =
                    "the shell command that builds a git revision of JAR in the repository's root; default: Maven's package or Gradle's jmhJar")
    private String buildCommand = "";

    // Set by experiment().
    private boolean usesSequentialStopping;
    private boolean needsUnslicedTail;

    RunCommand(final LaunchSettings settings) {
        super(settings);
    }

    @Override
    String presetName(final boolean selectsAnything) {
        if (!preset.isEmpty()) {
            return preset;
        }
        return selectsAnything || !suites.isEmpty() || !rates.isEmpty() ? Presets.QUICK : Presets.OVERVIEW;
    }

    @Override
    Experiment experiment(final VariantSet variants, final List<String> jmhArguments) {

        if (!buildCommand.isEmpty()) {
            throw new ExperimentException("buildCommand", "--build-command has no effect without a JAR");
        }
        final boolean needsVerdict = variants.all().get(0).isNamed() || preset().isSequential();
        selectStopping(needsVerdict, options.slurmParts != null);
        needsUnslicedTail = needsUnslicedTail(variants.all());
        if (suites.isEmpty()) {
            suites = variants.pluginSuites();
        }
        // The process that runs a Slurm part cannot tell that it belongs to a Slurm job, and would use sequential
        // stopping unless the number of rounds is fixed.
        if (!hasRounds() && options.slurmParts != null && needsVerdict) {
            rounds = preset().rounds();
        }
        return experiment(
                variants,
                suites,
                rates,
                usesSequentialStopping ? Verdict.MIN_ROUNDS : Objects.requireNonNullElse(rounds, 0),
                baseline,
                !isUnsliced && !needsUnslicedTail,
                jmhArguments);
    }

    private boolean hasRounds() {
        return rounds != null || perSuite().stream().anyMatch(entry -> entry.rounds() > 0);
    }

    /**
     * Decides between fixed rounds and sequential stopping, and rejects the options of the other.
     *
     * @param needsVerdict whether the run is sequential by default.
     * @param isReplicated whether each Slurm part runs all rows, so that none can judge a comparison.
     */
    private void selectStopping(final boolean needsVerdict, final boolean isReplicated) {
        if (rounds != null && rounds < 1) {
            throw new ExperimentException("rounds", "--rounds " + rounds + " must be at least 1");
        }

        if (hasRounds() && !precision.isEmpty()) {
            throw new ExperimentException(
                    "precision", "--precision cannot be combined with --rounds: it chooses the rounds");
        }
        if (isReplicated && !precision.isEmpty()) {
            throw new ExperimentException(
                    "precision",
                    "--precision cannot be combined with --slurm, whose parts are independent: use --rounds");
        }
        usesSequentialStopping = !hasRounds() && !isReplicated && (!precision.isEmpty() || needsVerdict);
        if (!usesSequentialStopping && !timeLimit.isEmpty()) {
            throw new ExperimentException(
                    "timeLimit",
                    "--time-limit needs --against, variants, --precision or a sequential preset, and cannot be combined with --rounds or"
                            + " --slurm");
        }
    }

    @Override
    int compareJar(final Path jar, final List<PlannedVariant> declaredVariants, final Map<String, Object> experiment) {
        final JarRun run = new JarRun(settings, options, jar, jmhArguments(), buildCommand);
        final List<PlannedVariant> variants = run.variants(declaredVariants);
        rejectGateWithSlurm();
        selectStopping(true, false);
        final int initialRounds = Objects.requireNonNullElse(rounds, Verdict.MIN_ROUNDS);
        requireRoundsForGate(initialRounds);
        final List<String> knownMetrics =
                new ArrayList<>(List.of(Metrics.TIME.id(), Metrics.THROUGHPUT.id(), Metrics.JVM_ALLOCATION.id()));
        knownMetrics.addAll(Metrics.PERCENTILES);
        final RunChecks checks = checks(knownMetrics);
        final Optional<SequentialStop> stop =
                Optional.of(sequentialStop(checks)).filter(any -> usesSequentialStopping);
        return run.run(
                variants,
                new JarRun.ComparisonMethod(
                        baseline,
                        initialRounds,
                        !isUnsliced && !needsUnslicedTail(variants),
                        stop,
                        checks,
                        isProfiling),
                experiment);
    }

    private void requireRoundsForGate(final int minRounds) {
        if (failOnRegression && minRounds < Verdict.MIN_ROUNDS) {
            throw new ExperimentException(
                    "rounds",
                    "--fail-on-regression needs at least " + Verdict.MIN_ROUNDS
                            + " rounds for a verdict; --fail-on-regression=false turns off the regression gate that an experiment file sets");
        }
    }

    private SequentialStop sequentialStop(final RunChecks checks) {
        final double halfWidth = precision.isEmpty()
                ? 0
                : ExperimentException.attributeTo(
                        "precision", () -> OptionValues.parseFraction("--precision", precision, 0.1, 100));
        final Duration limit = timeLimit.isEmpty()
                ? preset().timeLimit()
                : ExperimentException.attributeTo("timeLimit", () -> OptionValues.parseTimeLimit(timeLimit));
        return new SequentialStop(new SequentialStoppingRule(halfWidth, checks), limit);
    }

    /** Returns whether a selected percentile would get no verdict in time slices. */
    private boolean needsUnslicedTail(final List<PlannedVariant> variants) {
        final boolean isOneTransport = variants.get(0).isNamed()
                && variants.stream().map(PlannedVariant::transport).distinct().count() == 1;
        return metrics.stream()
                .mapToDouble(Metrics::percentOf)
                .anyMatch(percent -> isOneTransport
                        ? percent > Percentile.MAX_SLICED_PERCENT
                        : percent >= Percentile.MAX_SLICED_PERCENT);
    }

    @Override
    MeasurementJob measurementJob(final PreparedRun run) {
        final RunPlan plan = run.plan();
        requireComparison(!precision.isEmpty(), "precision", "--precision", plan);
        requireComparison(failOnRegression, "failOnRegression", "--fail-on-regression", plan);
        requireComparison(!baseline.isEmpty(), "baseline", "--baseline", plan);
        final RunChecks checks = checks(run.experiment(), plan);
        plan.rows().forEach(row -> requireRoundsForGate(row.rounds()));
        rejectGateWithSlurm();
        final SequentialStop stop = sequentialStop(checks);
        if (isProfiling) {
            SuiteRunner.checkProfiling(plan, run.experiment());
        }
        return new MeasurementJob() {
            @Override
            public List<String> description() {
                return describe(run, stop.timeLimit());
            }

            @Override
            public List<String> forkDescription() {
                return run.describeForks();
            }

            @Override
            public boolean hasBaseline() {
                return true;
            }

            @Override
            public int measure(final RunLink link, final GracefulShutdown shutdown) {
                return RunCommand.this.measure(
                        run, usesSequentialStopping ? Optional.of(stop) : Optional.empty(), checks, link, shutdown);
            }
        };
    }

    private void rejectGateWithSlurm() {
        if ((failOnRegression || isStrict) && options.slurmParts != null) {
            final String option = failOnRegression ? "--fail-on-regression" : "--strict";
            throw new ExperimentException(
                    "slurm",
                    option + " cannot be combined with --slurm: use 'fizeau show RUN " + option + "' after the job");
        }
    }

    private RunChecks checks(final Experiment experiment, final RunPlan plan) {
        requireComparison(!metrics.isEmpty(), "metric", "--metric", plan);
        requireComparison(!threshold.isEmpty(), "threshold", "--threshold", plan);
        if ((!metrics.isEmpty() || !threshold.isEmpty()) && options.slurmParts != null) {
            throw new ExperimentException(
                    "slurm", "--metric and --threshold cannot be combined with --slurm: pass them to 'fizeau show'");
        }
        // Every selected suite must have at least one selected metric, or the regression gate would not cover that
        // suite.
        final Set<String> knownMetrics = new LinkedHashSet<>();
        for (final SuiteDescriptor suite : plan.rows().stream()
                .map(row -> Suites.forPlanning(row.benchmark()).descriptor())
                .distinct()
                .toList()) {
            final List<String> ids = new ArrayList<>(suite.comparableMetrics());
            if (ids.contains(Metrics.P99.id())) {
                experiment.reportedClasses().forEach(sizeClass -> ids.addAll(sizeClass.comparableMetrics()));
            }
            knownMetrics.addAll(ids);
            if (!metrics.isEmpty() && Collections.disjoint(ids, metrics)) {
                throw new ExperimentException(
                        "metric",
                        "--metric selects nothing of suite " + suite.label() + ", whose metrics are "
                                + String.join(", ", ids));
            }
        }
        return checks(knownMetrics);
    }

    private RunChecks checks(final Collection<String> knownMetrics) {
        for (final String id : metrics) {
            if (!knownMetrics.contains(id)) {
                throw new ExperimentException(
                        "metric", "--metric " + id + " is not one of " + String.join(", ", knownMetrics));
            }
        }
        return new RunChecks(
                metrics,
                threshold.isEmpty()
                        ? 0
                        : ExperimentException.attributeTo("threshold", () -> OptionValues.parseThreshold(threshold)),
                failOnRegression,
                isStrict);
    }

    private static void requireComparison(
            final boolean isNeeded, final String key, final String option, final RunPlan plan) {
        if (isNeeded && !plan.hasComparison()) {
            throw new ExperimentException(
                    key, option + " needs something to compare: select two transports, or use --against or variants");
        }
    }

    /** Names the suites that run in only some of the rounds; empty if there are none. */
    private static String fewerRounds(final RunPlan plan) {
        final List<String> suites = plan.rows().stream()
                .filter(row -> row.rounds() < plan.rounds())
                .map(row -> Suites.forPlanning(row.benchmark()).label() + ": " + row.rounds())
                .distinct()
                .toList();
        return suites.isEmpty() ? "" : " (" + String.join(", ", suites) + ')';
    }

    private List<String> describe(final PreparedRun run, final Duration limit) {
        final RunPlan plan = run.plan();
        final String enabledOptions = Document.joinNonEmpty(
                "; ",
                isProfiling ? ProfileRunner.describe(plan.schedule(), NumberFormats::estimate) : "",
                metrics.isEmpty() ? "" : "metrics " + String.join(", ", metrics),
                threshold.isEmpty() ? "" : "threshold " + threshold,
                failOnRegression ? "regression gate" : "",
                isStrict ? "invalid rows fail the run" : "");
        final String sizeLine = "Preset " + run.experiment().preset().name() + ": "
                + NumberFormats.pluralize(plan.rows().size(), "row") + ", "
                + NumberFormats.pluralize(plan.rounds(), "round") + fewerRounds(plan) + ", "
                + NumberFormats.pluralize(plan.forkCount(), "fork") + ", about "
                + NumberFormats.estimate(plan.estimatedDuration())
                + "; seed " + plan.seed();
        final String stoppingText = usesSequentialStopping
                ? "Then: more rounds until " + (precision.isEmpty() ? "a verdict" : "a precision of " + precision)
                        + (limit.compareTo(plan.estimatedDuration()) < 0
                                ? ", but the first " + plan.rounds() + " rounds already exceed --time-limit"
                                : ", for at most " + NumberFormats.estimate(limit) + " in total")
                : "";
        final String methodLine = "Method: " + plan.slices().description()
                + (isUnsliced ? " (--no-slices)" : needsUnslicedTail ? " (for the tail percentile of --metric)" : "");
        final List<String> lines = new ArrayList<>(List.of(sizeLine, methodLine));
        if (usesSequentialStopping) {
            lines.add(stoppingText);
        }
        if (!enabledOptions.isEmpty()) {
            lines.add("Options: " + enabledOptions);
        }
        lines.addAll(linkNotes(plan));
        lines.addAll(options.workloadOptions.coverageNotes(plan));
        return lines;
    }

    private int measure(
            final PreparedRun run,
            final Optional<SequentialStop> sequentialStop,
            final RunChecks checks,
            final RunLink link,
            final GracefulShutdown shutdown) {
        final Experiment experiment = run.experiment();
        final RunFolder folder;
        final RunOutcome outcome;
        try (ProgressListener progress =
                ProgressListeners.create(settings.terminal(), run.plan().schedule())) {
            final RunMetadata metadata = run.metadata(experiment.preset().name(), checks, progress, shutdown);
            if (shutdown.isRequested()) {
                return ExitStatus.INTERRUPTED;
            }
            folder = run.createFolder(metadata);
            final Set<PlannedRow> measuredRows = new HashSet<>();
            final SuiteRunner runner = new SuiteRunner(run.plan(), link, progress, shutdown);
            final RunOutcome measured = runner.run(
                    folder, metadata, run.launches(), sequentialStop, (row, result) -> measuredRows.add(row));
            outcome = isProfiling && measured.isComplete()
                    ? new ProfileRunner(run.plan().schedule(), runner.profiler(folder, run.launches()))
                            .run(measuredRows, measured, folder, progress, shutdown)
                    : measured;
        }
        return PreparedRun.reportResults(settings.terminal().out(), folder.path(), outcome);
    }

    /** The labels of the installed suites, for help and completion. */
    static final class SuiteNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Suites.labels(any -> true).iterator();
        }
    }
}
