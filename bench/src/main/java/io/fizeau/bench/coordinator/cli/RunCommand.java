package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.common.settings.LaunchSettings;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.ProgressListener;
import io.fizeau.bench.coordinator.progress.ProgressListeners;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.GracefulShutdown;
import io.fizeau.bench.coordinator.runner.RoundRunner;
import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.coordinator.runner.RunMetadata;
import io.fizeau.bench.coordinator.runner.RunOutcome;
import io.fizeau.bench.coordinator.runner.SequentialStop;
import io.fizeau.bench.fork.counters.WireProtocol;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.registry.Transports;
import io.fizeau.core.transport.Layer;
import io.fizeau.results.RunResults;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.results.compare.ComparisonOptions;
import io.fizeau.results.compare.GateOutcome;
import io.fizeau.results.compare.RegressionGate;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.suite.Suites;
import io.fizeau.transports.consensus.ReplicationLayer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures an experiment in interleaved rounds, and compares its variants with the baseline. */
@Command(
        name = "run",
        description = "Measures transports or variants in interleaved rounds, and compares them with a baseline.",
        footer = {
            "",
            "Examples:",
            "  fizeau run --transports 'aeron-udp,aeron-udp?mtu=8192'",
            "  fizeau run --against main --suites roundtrip --fail-on-regression",
            "  fizeau run docs/examples/g1-or-zgc.yaml --dry-run"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false)
final class RunCommand extends MeasuringCommand {
    private static final Duration MAX_TIME_LIMIT = Duration.ofDays(2);

    @Option(
            names = "--suites",
            split = ",",
            paramLabel = "SUITE",
            completionCandidates = SuiteNames.class,
            description = "${COMPLETION-CANDIDATES}, or Class.method of a benchmark; default: roundtrip,throughput and"
                    + " loss recovery in the overview; otherwise roundtrip,openloop,throughput, or with --impair"
                    + " losses,goodput,blackout")
    private List<String> suites = new ArrayList<>();

    @Option(
            names = "--baseline",
            paramLabel = "NAME",
            description = "the variant, or the transport, policy or codec, to compare with; default: the first")
    private String baseline = "";

    @Option(
            names = "--rates",
            split = ",",
            paramLabel = "RATE",
            description = "offered rates in msg/s, such as 10k,100k")
    private List<String> rates = new ArrayList<>();

    @Option(
            names = "--profile",
            paramLabel = "PROFILE",
            description =
                    "overview (under six minutes; the default if nothing is selected), quick (the default otherwise),"
                            + " standard (8 min per transport) or thorough (hours)")
    private @Nullable Profile profile;

    @Option(
            names = "--rounds",
            paramLabel = "N",
            description = "a fixed number of forks for each row; default: the profile's, and with variants or --against"
                    + " as many as a verdict needs")
    private @Nullable Integer rounds;

    @Option(
            names = "--precision",
            paramLabel = "PERCENT",
            description = "continue until the half-width of each confidence interval is at most this, such as 1%%")
    private String precision = "";

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "when to stop waiting for a verdict or --precision, such as 5m; default: 10m in overview"
                    + " and quick, 1h in standard, 8h in thorough")
    private String timeLimit = "";

    @Option(
            names = "--no-slices",
            description = "run one fork at a time instead of alternating in time slices; less precise, but needed to"
                    + " confirm p99.9 and beyond")
    private boolean isUnsliced;

    @Option(
            names = "--fail-on-regression",
            description = "exit with 1 if a primary metric is worse than its baseline, and with 3 if that is undecided")
    private boolean isGate;

    @Option(
            names = "--allow-undecided",
            description = "with --fail-on-regression: let the comparisons that have a verdict decide")
    private boolean allowsUndecided;

    @Option(
            names = "--metric",
            split = ",",
            paramLabel = "ID",
            description = "the metrics to compare, such as p99.9; default: the primary metrics of each suite")
    private List<String> metrics = new ArrayList<>();

    @Option(
            names = "--threshold",
            paramLabel = "PERCENT",
            description = "the equivalence margin, such as 2%%; default: each metric's")
    private String threshold = "";

    @Option(names = "--strict", description = "exit with 3 if a row is invalid")
    private boolean isStrict;

    @Option(
            names = "--trace",
            description =
                    "record each message of udp, arq-* and clusters for 'fizeau show --trace'; up to 64 MiB per fork")
    private boolean isTracing;

    private boolean isSequential; // set by experiment()

    RunCommand(final LaunchSettings settings) {
        super(settings);
    }

    @Override
    Experiment experiment(final VariantSet variants, final List<String> jmhArguments) {
        if (rounds != null && rounds < 1) {
            throw new ExperimentException("rounds", "--rounds " + rounds + " must be at least 1");
        }
        if (rounds != null && !precision.isEmpty()) {
            throw new ExperimentException(
                    "precision", "--precision cannot be combined with --rounds: it chooses the rounds");
        }
        if (options.slurmParts != null && !precision.isEmpty()) {
            throw new ExperimentException(
                    "precision",
                    "--precision cannot be combined with --slurm, whose parts are independent: use --rounds");
        }
        isSequential = rounds == null
                && options.slurmParts == null
                && (!precision.isEmpty() || variants.all().get(0).isNamed());
        if (!isSequential && !timeLimit.isEmpty()) {
            throw new ExperimentException(
                    "timeLimit",
                    "--time-limit needs --against, variants or --precision, and cannot be combined with --rounds or"
                            + " --slurm");
        }
        if (profile == null) {
            profile = suites.isEmpty() && rates.isEmpty() && Overview.applies(options, variants)
                    ? Profile.OVERVIEW
                    : Profile.QUICK;
        }
        if (profile == Profile.OVERVIEW && suites.isEmpty()) {
            suites = Overview.configure(options);
        }
        final boolean isSelfTest = options.against.contains(VariantSet.SELF);
        if (isSelfTest && suites.isEmpty() && options.transports.isEmpty() && options.plugins.isEmpty()) {
            options.transports = List.of(ExperimentOptions.DEFAULT_TRANSPORT, "tcp-blocking");
        }
        if (suites.isEmpty()) {
            suites = defaultSuites(variants, isSelfTest);
        }
        // A Slurm part does not know that it is one, and would use sequential stopping without a fixed number of
        // rounds.
        if (rounds == null && !isSequential && (isGate || variants.all().get(0).isNamed())) {
            rounds = profile.rounds();
        }
        return experiment(
                variants,
                profile,
                suites,
                rates,
                isSequential ? Verdict.MIN_ROUNDS : Objects.requireNonNullElse(rounds, 0),
                baseline,
                !isUnsliced && !comparesDeepTail(),
                jmhArguments);
    }

    /** Returns whether a metric beyond p99 is compared. Slice boundaries delay more than 0.1% of the messages. */
    private boolean comparesDeepTail() {
        return metrics.stream().anyMatch(id -> id.matches("(.*:)?(p99\\.9+|max)"));
    }

    private List<String> defaultSuites(final VariantSet variants, final boolean isSelfTest) {
        if (!variants.pluginSuites().isEmpty()) {
            return variants.pluginSuites();
        }
        if (isSelfTest) {
            return List.of("roundtrip");
        }
        return options.impair.isEmpty()
                ? List.of("roundtrip", "openloop", "throughput")
                : List.of("losses", "goodput", "blackout");
    }

    @Override
    MeasurementJob measurement(final PreparedRun run) {
        final RunPlan plan = run.plan();
        requireComparison(!precision.isEmpty(), "precision", "--precision", plan);
        requireComparison(isGate, "failOnRegression", "--fail-on-regression", plan);
        requireComparison(!baseline.isEmpty(), "baseline", "--baseline", plan);
        final ComparisonOptions comparison = comparisonOptions(plan);
        if (isGate && plan.rounds() < Verdict.MIN_ROUNDS) {
            throw new ExperimentException(
                    "rounds",
                    "--fail-on-regression needs at least " + Verdict.MIN_ROUNDS
                            + " rounds for a verdict; --fail-on-regression=false turns off the gate of a file");
        }
        if ((isGate || isStrict) && options.slurmParts != null) {
            final String option = isGate ? "--fail-on-regression" : "--strict";
            throw new ExperimentException(
                    "slurm",
                    option + " cannot be combined with --slurm: use 'fizeau show RUN " + option + "' after the job");
        }
        if (isTracing && run.experiment().usesHosts()) {
            throw new ExperimentException(
                    "trace", "--trace cannot be combined with --hosts or --slurm: it needs one clock");
        }
        if (isTracing && plan.transports().stream().noneMatch(RunCommand::writesTraces)) {
            throw new ExperimentException("trace", "--trace has no effect: only udp, arq-* and clusters write traces");
        }
        final SequentialStoppingRule rule = new SequentialStoppingRule(
                precision.isEmpty()
                        ? 0
                        : ExperimentException.at(
                                "precision", () -> OptionValues.parseFraction("--precision", precision, 0.1, 100)),
                comparison,
                isGate);
        final Duration limit = timeLimit.isEmpty()
                ? run.experiment().profile().timeLimit()
                : ExperimentException.at(
                        "timeLimit", () -> OptionValues.parseDuration("--time-limit", timeLimit, MAX_TIME_LIMIT));
        return new MeasurementJob() {
            @Override
            public List<String> description() {
                return describe(run, limit);
            }

            @Override
            public boolean hasBaseline() {
                return true;
            }

            @Override
            public int measure(final RunLink link, final GracefulShutdown interruption) {
                return RunCommand.this.measure(
                        run,
                        isSequential ? Optional.of(new SequentialStop(rule, limit)) : Optional.empty(),
                        comparison,
                        link,
                        interruption);
            }
        };
    }

    private ComparisonOptions comparisonOptions(final RunPlan plan) {
        requireComparison(!metrics.isEmpty(), "metric", "--metric", plan);
        requireComparison(!threshold.isEmpty(), "threshold", "--threshold", plan);
        if (allowsUndecided && !isGate) {
            throw new ExperimentException(
                    "allowUndecided", "--allow-undecided has no effect without --fail-on-regression");
        }
        if ((!metrics.isEmpty() || !threshold.isEmpty()) && options.slurmParts != null) {
            throw new ExperimentException(
                    "slurm", "--metric and --threshold cannot be combined with --slurm: give them to 'fizeau show'");
        }
        // Every selected suite must have one, or the gate would not cover it.
        final Set<String> known = new LinkedHashSet<>();
        for (final Suite suite : plan.rows().stream()
                .map(row -> Suites.forPlanning(row.benchmark()))
                .distinct()
                .toList()) {
            final List<String> ids = suite.comparableMetrics();
            known.addAll(ids);
            if (!metrics.isEmpty() && Collections.disjoint(ids, metrics)) {
                throw new ExperimentException(
                        "metric",
                        "--metric selects nothing of suite " + suite.label() + ", whose metrics are "
                                + String.join(", ", ids));
            }
        }
        for (final String id : metrics) {
            if (!known.contains(id)) {
                throw new ExperimentException(
                        "metric", "--metric " + id + " is not one of " + String.join(", ", known));
            }
        }
        return new ComparisonOptions(
                metrics,
                threshold.isEmpty()
                        ? OptionalDouble.empty()
                        : OptionalDouble.of(ExperimentException.at(
                                "threshold", () -> OptionValues.parseFraction("--threshold", threshold, 0.1, 100))));
    }

    private static boolean writesTraces(final ConfiguredTransport transport) {
        final Map<String, Layer> layers = Transports.installed().layers();
        return WireProtocol.of(transport.transport()) == WireProtocol.DATAGRAMS
                || transport.spec().layers().stream()
                        .anyMatch(layer -> layers.get(layer.name()) instanceof ReplicationLayer);
    }

    private static void requireComparison(
            final boolean isNeeded, final String key, final String option, final RunPlan plan) {
        if (isNeeded && !plan.hasComparison()) {
            throw new ExperimentException(
                    key, option + " needs something to compare: select two transports, or use --against or variants");
        }
    }

    private List<String> describe(final PreparedRun run, final Duration limit) {
        final RunPlan plan = run.plan();
        final String checks = Document.joinNonEmpty(
                "; ",
                isTracing ? "message traces" : "",
                metrics.isEmpty() ? "" : "metrics " + String.join(", ", metrics),
                threshold.isEmpty() ? "" : "threshold " + threshold,
                isGate ? "regression gate" + (allowsUndecided ? " (undecided allowed)" : "") : "",
                isStrict ? "invalid rows fail the run" : "");
        final String size = "Profile " + run.experiment().profile().label() + ": "
                + NumberFormats.pluralize(plan.rows().size(), "row") + ", "
                + NumberFormats.pluralize(plan.rounds(), "round") + ", "
                + NumberFormats.pluralize(plan.forkCount(), "fork") + ", about "
                + PreparedRun.formatRounded(plan.estimate())
                + "; seed " + plan.seed();
        final String stopping = isSequential
                ? "; more rounds until " + (precision.isEmpty() ? "a verdict" : "a precision of " + precision)
                        + (limit.compareTo(plan.estimate()) < 0
                                ? ", but the first " + plan.rounds() + " rounds already exceed --time-limit"
                                : ", for at most " + PreparedRun.formatRounded(limit))
                : "";
        final String method = "Method: " + plan.slices().description()
                + (isUnsliced ? " (--no-slices)" : comparesDeepTail() ? " (--metric beyond p99)" : "") + stopping;
        return checks.isEmpty() ? List.of(size, method) : List.of(size, method, "Options: " + checks);
    }

    private int measure(
            final PreparedRun run,
            final Optional<SequentialStop> sequential,
            final ComparisonOptions comparison,
            final RunLink link,
            final GracefulShutdown interruption) {
        final Experiment experiment = run.experiment();
        final RunFolder folder;
        final RunOutcome outcome;
        try (ProgressListener progress = ProgressListeners.of(settings.terminal(), run.plan())) {
            final RunMetadata metadata = run.metadata(experiment.profile().label(), progress, interruption);
            if (interruption.isRequested()) {
                return ExitStatus.INTERRUPTED;
            }
            folder = run.createFolder(metadata);
            if (isTracing) {
                folder.enableTraces();
            }
            outcome = new RoundRunner(run.plan(), experiment.profile(), experiment.jmh(), link, progress, interruption)
                    .run(folder, metadata, run.launches(), sequential, (row, result) -> {});
        }
        return run.reportResults(folder.path(), outcome, comparison, this::status);
    }

    private int status(final RunResults results) {
        if (isGate) {
            final RegressionGate gate = allowsUndecided ? results.gate().allowingUndecided() : results.gate();
            gate.lines().forEach(settings.terminal().out()::println);
            if (gate.outcome() != GateOutcome.PASSED) {
                return ExitStatus.of(gate);
            }
        }
        return isStrict && !results.isValid() ? ExitStatus.INVALID : ExitStatus.OK;
    }

    /** The labels of the installed suites, for help and completion. */
    static final class SuiteNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Suites.installed().stream().map(Suite::label).distinct().iterator();
        }
    }
}
