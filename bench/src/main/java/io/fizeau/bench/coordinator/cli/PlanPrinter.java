package io.fizeau.bench.coordinator.cli;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FAIL_ON_REGRESSION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.HOSTS;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.METRIC;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NODES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NO_SLICES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PATH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REDACT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SERVER;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SKIP_TCK;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SPEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.STRICT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SUITES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_FROM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_PRECISION;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SWEEP_TIME;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.THRESHOLD;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.TIME_LIMIT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WHY;

import io.fizeau.bench.common.settings.Terminal;
import io.fizeau.bench.coordinator.doctor.Diagnostics;
import io.fizeau.bench.coordinator.doctor.PathDiagnostics;
import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentKind;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.bench.coordinator.experiment.Presets;
import io.fizeau.bench.coordinator.experiment.ServerLocation;
import io.fizeau.bench.coordinator.experiment.ServerSpecs;
import io.fizeau.bench.coordinator.jar.JarPlan;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.ProbeTraffic;
import io.fizeau.bench.coordinator.plan.RowPlan;
import io.fizeau.bench.coordinator.plan.SlicePlan;
import io.fizeau.bench.coordinator.plan.Slicing;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.Tuning;
import io.fizeau.bench.coordinator.progress.EtaEstimator;
import io.fizeau.bench.coordinator.progress.ProgressListeners;
import io.fizeau.bench.coordinator.progress.SweepProgress;
import io.fizeau.bench.coordinator.run.ProfileRunner;
import io.fizeau.bench.coordinator.run.RunListener;
import io.fizeau.bench.coordinator.runfolder.Redaction;
import io.fizeau.bench.coordinator.runfolder.RemoteManifest;
import io.fizeau.bench.coordinator.runfolder.RunRedaction;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.sweep.SweepPlan;
import io.fizeau.bench.engine.JobControl;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.engine.SequentialStop;
import io.fizeau.bench.fork.fixture.PathSyntax;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.DeclaredServerOptions;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.slo.SloLimit;
import java.io.File;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints the plan of every kind of experiment, in full only for a dry run, and selects the display of its progress. */
final class PlanPrinter implements RunListener {
    private final RunContext context;
    private Redaction redaction = Redaction.ofSecrets(List.of()); // that of the plan; written by the thread of the run

    PlanPrinter(final RunContext context) {
        this.context = context;
    }

    @Override
    public void onPlan(final Plan plan, final List<PreparedVariant> variants, final EtaEstimator eta) {
        printSummary(plan, variants, eta);
        if (!context.isDryRun()) {
            return;
        }
        if (plan.rows() instanceof SuitePlan rows) {
            printSetup(plan, variants);
            printFolder(plan.experiment());
            printRows(plan, rows);
        } else if (plan.rows() instanceof JarPlan rows) {
            printFolder(plan.experiment());
            printBenchmarks(plan.experiment(), rows);
        }
    }

    @Override
    public ProgressListener onStart(final Plan plan, final List<PreparedVariant> variants, final EtaEstimator eta) {
        printSummary(plan, variants, eta);
        if (plan.rows() instanceof SuitePlan) {
            Diagnostics.loadWarning().ifPresent(this::println);
        }
        final Terminal terminal = context.settings().terminal();
        return plan.isSweep() ? new SweepProgress(terminal.onStandardError()) : ProgressListeners.create(terminal, eta);
    }

    private void printSummary(final Plan plan, final List<PreparedVariant> variants, final EtaEstimator eta) {
        redaction = RunRedaction.of(plan);
        if (plan.rows() instanceof SuitePlan rows) {
            WorkloadText.describe(
                            rows.workload(),
                            plan.isSweep() || !plan.experiment().isDefault(SPEED))
                    .forEach(this::println);
        }
        if (plan.isSweep()) {
            printSweep(plan, eta);
        } else {
            printRounds(plan, eta);
        }
        printPath(plan);
        plan.rows()
                .link()
                .filter(link -> context.isDryRun())
                .ifPresent(link -> println("Link emulator: " + link.name()
                        + (plan.experiment().get(PCAP) ? ", with packet capture" : "")));
        printVariants(plan, variants);
        if (context.isDryRun() && plan.rows() instanceof SuitePlan rows) {
            ThreadText.lines(rows).forEach(this::println);
        }
        printOmissions(plan);
        plan.rows().notes().forEach(note -> println("Note: " + note));
    }

    /** A jar can have hundreds of benchmarks, which only a dry run names. */
    private void printOmissions(final Plan plan) {
        final BiConsumer<String, Map<String, String>> printer =
                (label, reasons) -> (plan.rows() instanceof JarPlan && !context.isDryRun()
                                ? LabeledText.benchmarksByReason(label, reasons.entrySet().stream())
                                : LabeledText.byReason(label, reasons.entrySet().stream()))
                        .forEach(entry -> println(entry.label() + ": " + entry.text()));
        if (plan.rows() instanceof JarPlan rows) {
            printer.accept("Affected", rows.selectionReasons());
        }
        printer.accept("Not measured", plan.rows().skipped());
        printer.accept("Not compared", plan.rows().uncompared());
    }

    private void printPath(final Plan plan) {
        final Experiment experiment = plan.experiment();
        if (experiment.has(PATH)) {
            println("Path: " + PathSyntax.describe(experiment.path())
                    + (context.dispatch().isPathProbed() ? " (probed)" : " (from --path)"));
        } else if (!plan.probeTraffic().isEmpty()) {
            println(
                    "Path: probed with " + ProbeTraffic.protocols(plan.probeTraffic())
                            + " for a few seconds before the first fork, unless --path specifies it; a slow one lengthens the forks");
        }
    }

    /** The default run between hosts lacks the table of loss recovery, which needs an emulated link. */
    @Override
    public void onReport(final Plan plan) {
        final Experiment experiment = plan.experiment();
        if (experiment.has(PATH)
                && experiment.isDefault(SUITES)
                && experiment.kind() == ExperimentKind.SUITES
                && experiment.selectedPreset().name().equals(Presets.OVERVIEW)) {
            println(PathDiagnostics.recoveryHint(experiment.path()));
        }
    }

    private void printSweep(final Plan plan, final EtaEstimator eta) {
        final SweepPlan sweep = SweepPlan.of(plan);
        final String limits =
                sweep.limits().stream().map(limit -> " or " + limit.text()).collect(Collectors.joining());
        final String confirmation = sweep.isConfirmed()
                ? ", confirmed by " + NumberFormats.pluralize(SweepPlan.CONFIRMATION_FORKS, unit(plan.rows())) + " of "
                        + SWEEP_TIME.format(sweep.longest(sweep.confirmationTime()))
                : "";
        println("Sweep: " + NumberFormats.pluralize(plan.schedule().rows().size(), "row")
                + (sweep.requiredRates().isEmpty()
                        ? ""
                        : ", at " + String.join("/s, ", plan.experiment().get(ExperimentKeys.RATES)) + "/s for "
                                + SWEEP_TIME.format(sweep.longest(sweep.confirmationTime())
                                        .multipliedBy(SweepPlan.CONFIRMATION_FORKS)))
                + (sweep.needs().isEmpty() ? "" : ", needs " + String.join(" and ", sweep.needs()))
                + ", from " + plan.experiment().get(SWEEP_FROM) + "/s until the rate" + limits
                + " fails, to within " + SWEEP_PRECISION.format(sweep.precision())
                + ", " + NumberFormats.pluralize(sweep.rounds(), unit(plan.rows())) + " of "
                + SWEEP_TIME.format(sweep.longest(sweep.stepTime()))
                + " near the limit" + confirmation + ", about "
                + NumberFormats.estimate(sweep.estimatedDuration().plus(eta.minRemaining()))
                + "; seed " + plan.schedule().seed());
    }

    private void printRounds(final Plan plan, final EtaEstimator eta) {
        final Experiment experiment = plan.experiment();
        final Schedule schedule = plan.schedule();
        final String size = experiment.jar().isPresent()
                ? NumberFormats.pluralize(schedule.scenarios().size(), "benchmark")
                : "Preset " + experiment.preset().name() + ": "
                        + NumberFormats.pluralize(schedule.rows().size(), "row");
        println(plan.rows()
                        .tuning()
                        .map(PlanPrinter::describeStages)
                        .orElse(size + ", " + rounds(plan) + ", "
                                + NumberFormats.pluralize(plan.rows().forkCount(), unit(plan.rows())))
                + ", about " + eta.text() + " in total; seed " + schedule.seed());
        if (context.isDryRun()) {
            printMethod(plan);
            plan.policy().timeLimit().ifPresent(limit -> printStopping(plan, limit));
        }
        if (experiment.has(TIME_LIMIT)) {
            printShortLimit(plan, experiment.get(TIME_LIMIT));
        }
        printOptions(experiment, schedule);
        if (experiment.has(SLURM) && !experiment.isReplicated()) {
            final int parts = experiment.get(SLURM);
            println("Slurm: " + NumberFormats.pluralize(parts, "node") + ", about "
                    + NumberFormats.estimate(schedule.estimatedDuration().dividedBy(parts)) + " each");
        }
        if (plan.rows() instanceof SuitePlan rows) {
            WorkloadText.coverageNotes(rows).forEach(this::println);
        }
    }

    private static String describeStages(final Tuning tuning) {
        final Function<Schedule, String> size = schedule -> NumberFormats.pluralize(
                        schedule.rows().size(), "row") + " in " + NumberFormats.pluralize(schedule.rounds(), "round");
        return "Screening: " + size.apply(tuning.screening()) + "; confirmation: "
                + size.apply(tuning.typicalConfirmation());
    }

    private void printMethod(final Plan plan) {
        final Experiment experiment = plan.experiment();
        if (plan.rows() instanceof SuitePlan rows && rows.sendsRequests()) {
            println("Method: warm clients; "
                    + (rows.slices().slicedRows().isEmpty() ? "blocks of " : "time slices that add up to ")
                    + rows.rows().stream()
                            .map(row -> NumberFormats.duration((double)
                                            rows.timing(row).measuredTime().toNanos()) + " for "
                                    + Suites.forPlanning(row.benchmark()).label())
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + (experiment.has(ExperimentKeys.DURATION)
                            ? " (--duration divided by the rounds, but at least 1 s, or 5 s in an open loop)"
                            : ""));
        } else if (!plan.policy().isSliced()) {
            println("Method: " + SlicePlan.NONE.description()
                    + (experiment.get(NO_SLICES)
                            ? " (--no-slices)"
                            : JobControl.isAvailable()
                                    ? " (for the tail percentile of --metric or --slo)"
                                    : " (this system cannot stop processes)"));
        } else if (plan.rows() instanceof SuitePlan rows) {
            println("Method: " + rows.slices().description());
        }
    }

    private static String unit(final RowPlan rows) {
        return rows.sendsRequests() ? "trial" : "fork";
    }

    private static String rounds(final Plan plan) {
        final Schedule schedule = plan.schedule();
        final String most = NumberFormats.pluralize(schedule.rounds(), "round");
        if (plan.experiment().jar().isEmpty()) {
            return most + fewerRounds(schedule);
        }
        final int fewest =
                schedule.rows().stream().mapToInt(PlannedRow::rounds).min().orElse(schedule.rounds());
        return fewest < schedule.rounds() ? fewest + " to " + most : most;
    }

    /** Names the suites that run in only some of the rounds; empty if there are none. */
    private static String fewerRounds(final Schedule schedule) {
        final List<String> suites = schedule.rows().stream()
                .filter(row -> row.rounds() < schedule.rounds())
                .map(row -> Suites.forPlanning(row.benchmark()).label() + ": " + row.rounds())
                .distinct()
                .toList();
        return suites.isEmpty() ? "" : " (" + String.join(", ", suites) + ')';
    }

    private void printStopping(final Plan plan, final Duration limit) {
        final Experiment experiment = plan.experiment();
        final Schedule schedule = plan.schedule();
        final String goal = experiment.has(PRECISION)
                ? "a precision of " + PRECISION.format(experiment.get(PRECISION))
                : "a verdict";
        final Duration neededTime = schedule.estimatedDuration().multipliedBy(SequentialStop.LIMIT_FACTOR);
        final String bound;
        if (plan.hasGrowingTimeLimit() && limit.compareTo(neededTime) < 0) {
            bound = "for up to about " + NumberFormats.estimate(neededTime) + " of rounds";
        } else if (limit.compareTo(schedule.estimatedDuration()) >= 0) {
            bound = "for at most " + NumberFormats.estimate(limit) + " of rounds";
        } else if (experiment.has(TIME_LIMIT)) {
            bound = "but the first " + schedule.rounds() + " rounds already exceed --time-limit";
        } else {
            bound = "if the first " + schedule.rounds() + " take less than " + limit.toSeconds() + " s";
        }
        println("Then: more rounds until " + goal + ", " + bound);
    }

    private void printShortLimit(final Plan plan, final Duration limit) {
        final Schedule schedule = plan.schedule();
        final Duration neededTime = schedule.estimatedDuration().multipliedBy(SequentialStop.LIMIT_FACTOR);
        if (limit.compareTo(schedule.estimatedDuration()) < 0) {
            final Function<PlannedRow, String> suite = row -> plan.rows() instanceof JarPlan
                    ? ""
                    : Suites.forPlanning(row.benchmark()).label();
            println("Note: --time-limit cannot be met, because "
                    + (schedule.rounds() > Verdict.MIN_ROUNDS ? "@Fork asks for " : "a verdict needs ")
                    + schedule.rounds() + " rounds: "
                    + schedule.rows().stream()
                            .map(suite)
                            .distinct()
                            .map(name -> Phrases.joinNonEmpty(
                                    " ",
                                    name,
                                    NumberFormats.estimate(schedule.estimatedDuration(row ->
                                            suite.apply(row).equals(name) ? schedule.forkTime(row) : Duration.ZERO))))
                            .collect(Collectors.joining(", "))
                    + '.');
        } else if (plan.seeksChangeOrPrecision() && limit.compareTo(neededTime.dividedBy(2)) < 0) {
            println("Note: --time-limit is too short for noisy comparisons, which need up to "
                    + NumberFormats.estimate(neededTime) + '.');
        }
    }

    private void printOptions(final Experiment experiment, final Schedule schedule) {
        final int profiledForks = ProfileRunner.ROUNDS * schedule.rows().size();
        final String options = Phrases.joinNonEmpty(
                "; ",
                experiment.get(FLAMEGRAPH) ? "flame graphs from " + profiledForks + " extra forks" : "",
                experiment.get(WHY) ? "up to 3 interventions per row afterwards" : "",
                experiment.isDefault(METRIC) ? "" : "metrics " + String.join(", ", experiment.get(METRIC)),
                experiment.has(THRESHOLD) ? "threshold " + THRESHOLD.format(experiment.get(THRESHOLD)) : "",
                experiment.isDefault(SLO) || experiment.kind() == ExperimentKind.SWEEP
                        ? ""
                        : "latency limits "
                                + String.join(
                                        ", ",
                                        experiment.get(SLO).stream()
                                                .map(SloLimit::text)
                                                .toList()),
                experiment.isDefault(ExperimentKeys.NEEDS)
                        ? ""
                        : "needs " + String.join(", ", experiment.get(ExperimentKeys.NEEDS)),
                experiment.get(FAIL_ON_REGRESSION) ? "regression gate" : "",
                experiment.get(STRICT) ? "invalid rows fail the run" : "");
        if (!options.isEmpty()) {
            println("Options: " + options);
        }
    }

    private void printVariants(final Plan plan, final List<PreparedVariant> variants) {
        final PlannedVariant first = variants.get(0).definition();
        final String baseline =
                plan.rows().baseline().isEmpty() ? first.name() : plan.rows().baseline();
        final DeclaredServerOptions serverOptions =
                ServerSpecs.declaredBy(plan.rows().transports().stream().map(ConfiguredTransport::transport));
        if (!first.isNamed()) {
            new SpecLabels(
                            serverOptions,
                            plan.rows().transports().stream()
                                    .map(transport -> transport.spec().text())
                                    .toList())
                    .servers()
                    .forEach(server -> println("Server of " + server));
            if (!first.equals(PlannedVariant.DEFAULT)) {
                println((plan.rows().transports().stream().anyMatch(ConfiguredTransport::isClientOnly)
                                ? "Client: "
                                : "Client and server: ")
                        + describe(variants.get(0), serverOptions));
            }
            if (!baseline.isEmpty()) {
                println("Baseline: " + baseline);
            }
            return;
        }
        final boolean onlyServersDiffer = plan.rows().sendsRequests()
                && variants.stream()
                                .map(variant -> List.of(variant.codeId(), variant.jvmCommand()))
                                .distinct()
                                .count()
                        == 1;
        for (final PreparedVariant variant : variants) {
            final String name = variant.definition().name();
            println("Variant " + name + (!plan.isSweep() && name.equals(baseline) ? " (baseline): " : ": ")
                    + (onlyServersDiffer
                            ? DeclaredServerOptions.describe(
                                    serverOptions.of(variant.definition().transport()))
                            : describe(variant, serverOptions)));
        }
        final Map<List<Object>, String> namesByContent = new HashMap<>();
        for (final PreparedVariant prepared : variants) {
            final PlannedVariant variant = prepared.definition();
            final String twin = namesByContent.putIfAbsent(
                    List.of(prepared.codeId(), variant.transport(), variant.java(), variant.jvmArgs()), variant.name());
            if (twin != null) {
                println(
                        "Note: " + twin + " and " + variant.name()
                                + " have identical code and settings. This is an A/A test, in which every difference is noise.");
            }
        }
    }

    private static String describe(final PreparedVariant prepared, final DeclaredServerOptions serverOptions) {
        final PlannedVariant variant = prepared.definition();
        return Phrases.joinNonEmpty(
                ", ",
                serverOptions.client(variant.transport()),
                DeclaredServerOptions.describe(serverOptions.of(variant.transport())),
                prepared.build(),
                variant.plugins().isEmpty()
                        ? ""
                        : variant.plugins().stream() // on another host, each is a class path
                                .map(classPath -> classPath.split(File.pathSeparator, 2)[0])
                                .collect(Collectors.joining(" and ", "plug-in ", "")),
                variant.java(),
                String.join(" ", variant.quotedJvmArgs()));
    }

    private void printSetup(final Plan plan, final List<PreparedVariant> variants) {
        final Experiment experiment = plan.experiment();
        final String manifest = plan.host().serverManifest();
        final String hosts = experiment.has(SLURM)
                ? experiment.get(SLURM) + " Slurm parts of " + experiment.get(NODES) + " nodes"
                : String.join(", ", experiment.get(HOSTS)) + (experiment.usesSrun() ? " by srun" : " by ssh");
        println("Server: "
                + (experiment.isRemote()
                        ? "a process; hosts: " + hosts
                        : plan.servers()
                                .filter(ServerLocation::isExternal)
                                .map(ServerLocation::text)
                                .distinct()
                                .reduce((first, second) -> first + ", " + second)
                                .orElse(experiment.get(SERVER)))
                + (experiment.ports().isAny() ? "" : "; ports " + experiment.ports())
                + (manifest.isEmpty() ? "" : " on " + ControlCharacters.escape(RemoteManifest.hostName(manifest))));
        for (final PreparedVariant variant : variants) {
            if (!variant.jvmCommand().isEmpty()) {
                println(Phrases.joinNonEmpty(" ", "JVM", variant.definition().name()) + ": "
                        + String.join(" ", variant.jvmCommand()));
            }
        }
        if (!plan.rows().sendsRequests()) {
            println("Conformance tests: "
                    + (experiment.get(SKIP_TCK)
                            ? "skipped"
                            : "only for your plug-ins and other library versions, once per build"));
        }
    }

    private void printFolder(final Experiment experiment) {
        println("Run folder: " + context.outputDirectory().resolve("TIME-" + experiment.label())
                + (experiment.get(REDACT) ? ", redacted" : ""));
    }

    private void printRows(final Plan plan, final SuitePlan rows) {
        final Map<String, List<PlannedRow>> rowsByHeading = rows.rows().stream()
                .collect(Collectors.groupingBy(
                        row -> plan.isSweep() ? "Rows:" : describeForks(rows, row),
                        LinkedHashMap::new,
                        Collectors.toList()));
        rowsByHeading.forEach((heading, members) -> {
            println(heading);
            for (final PlannedRow row : members) {
                println("  " + row);
            }
        });
    }

    private static String describeForks(final SuitePlan rows, final PlannedRow row) {
        final Suite suite = Suites.forPlanning(row.benchmark());
        final Slicing slicing = rows.slices().slicedRows().get(row);
        return "Each " + unit(rows) + " of " + suite.label() + ": "
                + (slicing == null ? rows.timing(row).describe() : slicing.describe()) + "; "
                + NumberFormats.duration((double) rows.timing(row)
                        .measuredTime()
                        .multipliedBy(row.rounds())
                        .toNanos())
                + " per row"
                + (rows.fork(row).options().getProfilers().isEmpty()
                        ? ""
                        : "; the profilers report to jmh.log in the run folder");
    }

    private void printBenchmarks(final Experiment experiment, final JarPlan rows) {
        println("Benchmarks:");
        final List<String> lines = rows.describeBenchmarks();
        for (int i = 0; i < lines.size(); i++) {
            println("  " + (experiment.has(SLURM) ? "part " + i % experiment.get(SLURM) + ": " : "") + lines.get(i));
        }
    }

    private void println(final String line) {
        context.out().println(redaction.redactText(line));
    }
}
