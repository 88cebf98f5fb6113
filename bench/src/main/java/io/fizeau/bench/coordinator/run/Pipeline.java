package io.fizeau.bench.coordinator.run;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.NODES;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.REDACT;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SBATCH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SEED;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLO;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.SLURM;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.WHY;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.ExperimentValidation;
import io.fizeau.bench.coordinator.experiment.ExperimentYaml;
import io.fizeau.bench.coordinator.hosts.SlurmJob;
import io.fizeau.bench.coordinator.jar.JarSource;
import io.fizeau.bench.coordinator.plan.HostCapabilities;
import io.fizeau.bench.coordinator.plan.LinkRequirements;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.Planner;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.plan.Tuning;
import io.fizeau.bench.coordinator.progress.EtaEstimator;
import io.fizeau.bench.coordinator.progress.ExtraWork;
import io.fizeau.bench.coordinator.progress.ProgressListeners;
import io.fizeau.bench.coordinator.runfolder.PartFolder;
import io.fizeau.bench.coordinator.runfolder.Redaction;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.coordinator.runfolder.RunRecorder;
import io.fizeau.bench.coordinator.runfolder.RunRedaction;
import io.fizeau.bench.coordinator.runfolder.RunReports;
import io.fizeau.bench.coordinator.runner.SuiteSource;
import io.fizeau.bench.coordinator.source.BenchmarkSource;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.coordinator.source.RunContext;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.coordinator.sweep.SweepPlan;
import io.fizeau.bench.coordinator.sweep.SweepRunner;
import io.fizeau.bench.engine.Engine;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.cli.ExitStatus;
import io.fizeau.transports.link.HeartbeatInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Takes an experiment of any kind to its report. {@link #run} is the whole sequence. Used by one thread. */
public final class Pipeline {
    private final RunContext context;
    private final RunListener listener;
    private final UnaryOperator<BenchmarkSource> decorator;
    private final Set<String> printedLines = ConcurrentHashMap.newKeySet();

    /** Creates a pipeline that starts real forks. */
    public Pipeline(final RunContext context, final RunListener listener) {
        this(context, listener, UnaryOperator.identity());
    }

    /** Creates a pipeline whose source is wrapped, so that a test can replace the forks. */
    Pipeline(final RunContext context, final RunListener listener, final UnaryOperator<BenchmarkSource> decorator) {
        this.context = context;
        this.listener = listener;
        this.decorator = decorator;
    }

    /**
     * Runs an experiment, prints its results, and returns the {@link ExitStatus}. Nothing is measured before all of it is
     * validated. A plug-in suite or a link emulator in a network namespace needs a new JVM, which repeats the context's command line.
     *
     * @throws ExperimentException or {@link TransportException} if the experiment is invalid, or this host cannot run it.
     */
    public int run(final Experiment experiment) {
        ExperimentValidation.check(experiment);
        RunFolder.checkWritable(context.outputDirectory());
        final HostCapabilities host = HostInspector.inspect(experiment, context.dispatch());
        final List<String> commandLine = context.settings().commandLine();
        try (BenchmarkSource source = resolve(experiment, host)) {
            if (!source.missingClassPath().isEmpty()) {
                return Relaunch.withClassPath(source.missingClassPath(), commandLine);
            }
            if (context.dispatch().expectsHeartbeat()) {
                HeartbeatInputStream.exitWithParent();
            }

            final Plan fullPlan = Planner.plan(source.experiment(), source.catalog(), host);
            final List<PreparedVariant> variants = source.prepare(fullPlan);
            final Plan plan = source.select(fullPlan);
            if (plan.rows().schedule().scenarios().isEmpty()) {
                return reportUnmeasured(plan, source);
            }
            if (context.isDryRun()) {
                return printPlan(plan, source, variants);
            }
            if (experiment.isRemote()) {
                return dispatch(plan, source, variants);
            }
            if (Relaunch.needsNamespace(plan)) {
                return Relaunch.inNamespace(experiment, plan, commandLine);
            }

            return context.withLock(() -> {
                try (GracefulShutdown shutdown = new GracefulShutdown()) {
                    final EtaEstimator eta = estimate(plan, source);
                    final Optional<MeasuredRun> measured = measure(
                            plan,
                            source,
                            context.outputDirectory(),
                            () -> listener.onStart(plan, variants, eta),
                            shutdown);
                    if (measured.isEmpty()) {
                        return shutdown.isRequested() ? ExitStatus.INTERRUPTED : ExitStatus.INVALID;
                    }
                    final RunFolder folder = measured.get().folder();
                    RunOutcome outcome = measured.get().outcome();
                    if (experiment.get(WHY)
                            && outcome.isComplete()
                            && !tryRemedies(plan, source, folder, eta, shutdown)) {
                        outcome = new RunOutcome(false, "", outcome.failedForks());
                    }
                    final int status = RunReports.report(
                            context.out(),
                            folder,
                            outcome,
                            plan.isSweep() ? List.of() : experiment.get(SLO),
                            plan.isSweep() ? List.of() : experiment.get(ExperimentKeys.NEEDS),
                            !context.dispatch().expectsHeartbeat());
                    listener.onReport(plan);
                    return status;
                }
            });
        }
    }

    /** The run folder has only a manifest, for {@code show} and for the other parts. */
    private int reportUnmeasured(final Plan plan, final BenchmarkSource source) {
        if (!context.isDryRun() && !plan.experiment().isRemote()) {
            try (GracefulShutdown shutdown = new GracefulShutdown()) {
                measure(
                        plan,
                        source,
                        context.outputDirectory(),
                        () -> ProgressListeners.create(context.settings().terminal(), estimate(plan, source)),
                        shutdown);
            }
        }
        final Redaction redaction = RunRedaction.of(plan);
        return ExitStatus.ofUnmeasured(
                plan.skipped(),
                plan.checks().failOnRegression() && !context.isDryRun(),
                line -> context.out().println(redaction.redactText(line)));
    }

    private static EtaEstimator estimate(final Plan plan, final BenchmarkSource source) {
        final ExtraWork extra = new ExtraWork(
                source.checkTime(),
                plan.experiment().get(FLAMEGRAPH) ? ProfileRunner.ROUNDS : 0,
                plan.experiment().get(WHY)
                        ? 2 * Interventions.rounds(plan.schedule().rounds())
                        : 0,
                Remedy.MAX_INTERVENTIONS);
        final Optional<Tuning> tuning = plan.rows().tuning();
        final EtaEstimator eta = new EtaEstimator(
                tuning.map(Tuning::screening).orElse(plan.schedule()), plan::timeLimit, extra, System::nanoTime);
        tuning.map(Tuning::typicalConfirmation).ifPresent(eta::expect);
        return eta;
    }

    /** Measures a prepared plan into a new folder; empty if it is interrupted before its first fork, or fails the conformance tests. */
    @SuppressWarnings("try") // the filter acts by being open
    private Optional<MeasuredRun> measure(
            final Plan plan,
            final BenchmarkSource source,
            final Path parent,
            final Supplier<ProgressListener> display,
            final GracefulShutdown shutdown) {
        try (Testbed testbed = source.open(plan);
                ProgressListener progress = display.get();
                RepeatedLineFilter ignored = new RepeatedLineFilter(printedLines, RunRedaction.of(plan)::maskOutput)) {
            final RunMetadata metadata = testbed.collectMetadata(progress, shutdown);
            if (shutdown.isRequested()) {
                return Optional.empty();
            }
            // An intervention that fails them is one invalid result among others.
            if (metadata.hasTckFailure() && parent.equals(context.outputDirectory())) {
                progress.onMessage(
                        "Nothing is measured, because the conformance tests failed. 'fizeau check' has the details.");
                return Optional.empty();
            }
            final RunFolder folder = createFolder(plan, source, parent, metadata.startedAt());
            final RunRecorder recorder = RunRecorder.of(folder, plan, metadata);
            RunOutcome outcome;
            if (plan.isSweep()) {
                outcome = new SweepRunner(SweepPlan.of(plan), testbed, progress, shutdown).run(folder, recorder);
            } else {
                final var launchers = testbed.launchers(folder, progress);
                final Function<Schedule, RunOutcome> engine =
                        schedule -> new Engine(schedule, launchers, recorder, progress, shutdown::isRequested)
                                .run(plan.newSequentialStop(), plan::rowsWithoutHostState);
                outcome = plan.rows()
                        .tuning()
                        .map(tuning -> tune(tuning, engine, recorder, progress))
                        .orElseGet(() -> engine.apply(plan.schedule()));
            }
            outcome = recorder.finish(outcome);
            if (plan.experiment().get(FLAMEGRAPH) && outcome.isComplete()) {
                outcome = new ProfileRunner(plan.schedule(), testbed.profiler(folder))
                        .run(recorder.measuredRows(), outcome, folder, progress, shutdown);
            }
            return Optional.of(new MeasuredRun(folder, outcome));
        }
    }

    /** Screens all combinations of options, and then measures the best ones again. */
    private static RunOutcome tune(
            final Tuning tuning,
            final Function<Schedule, RunOutcome> engine,
            final RunRecorder recorder,
            final ProgressListener progress) {
        final RunOutcome screening = engine.apply(tuning.screening());
        final Optional<Schedule> finalists = recorder.read()
                .map(tuning::confirmation)
                .filter(schedule -> !schedule.scenarios().isEmpty());
        if (!screening.isComplete() || finalists.isEmpty()) {
            return screening;
        }
        progress.onNextSchedule(finalists.get());
        final RunOutcome confirmation = engine.apply(finalists.get());
        return new RunOutcome(
                confirmation.isComplete(),
                confirmation.writeError(),
                screening.failedForks() + confirmation.failedForks());
    }

    /** Runs the interventions of {@code --why}, and returns whether all of them are complete. */
    private boolean tryRemedies(
            final Plan plan,
            final BenchmarkSource source,
            final RunFolder folder,
            final EtaEstimator eta,
            final GracefulShutdown shutdown) {
        final InterventionRunner runIntervention = (intervention, title, queue) -> {
            context.out().println("Intervention: " + title);
            source.prepare(intervention);
            return measure(
                            intervention,
                            source,
                            folder.path().resolve(Interventions.DIRECTORY),
                            () -> ProgressListeners.create(
                                    context.settings().terminal(), eta.forIntervention(intervention.schedule(), queue)),
                            shutdown)
                    .filter(run -> run.outcome().isComplete())
                    .map(MeasuredRun::folder);
        };
        return new Interventions(plan, (SuitePlan) plan.rows(), folder, runIntervention).run();
    }

    private BenchmarkSource resolve(final Experiment experiment, final HostCapabilities host) {
        final Experiment seeded = experiment.has(SEED) ? experiment : experiment.with(SEED, System.currentTimeMillis());
        return decorator.apply(
                seeded.jar().isPresent() ? new JarSource(seeded, context) : new SuiteSource(seeded, host, context));
    }

    private int printPlan(final Plan plan, final BenchmarkSource source, final List<PreparedVariant> variants) {
        listener.onPlan(plan, variants, estimate(plan, source));
        if (plan.experiment().has(SLURM)) {
            context.out().print(slurmJob(plan.experiment()).script());
        }
        return ExitStatus.OK;
    }

    /** Hands a plan to other hosts or to Slurm. */
    private int dispatch(final Plan plan, final BenchmarkSource source, final List<PreparedVariant> variants) {
        final Experiment experiment = source.repeatable(plan);
        final Redaction redaction = RunRedaction.of(plan);
        final String storedYaml = redaction.redactText(storedYaml(experiment, redaction));
        if (!experiment.has(SLURM)) {
            return source.runOnHosts(plan, storedYaml);
        }
        listener.onPlan(plan, variants, estimate(plan, source));
        slurmJob(experiment).submit(storedYaml, ExperimentYaml.write(experiment.dispatched()), context.out());
        return ExitStatus.OK;
    }

    private SlurmJob slurmJob(final Experiment experiment) {
        final Path folder = context.outputDirectory().resolve(RunFolder.name(Instant.now(), experiment.label()));
        return new SlurmJob(
                experiment.kind().command(),
                experiment.jar().map(code -> code.toAbsolute().toString()),
                experiment.label(),
                experiment.get(SLURM),
                experiment.jar().isPresent() ? 1 : experiment.get(NODES),
                experiment.get(SBATCH),
                experiment.get(SEED),
                folder.toAbsolutePath(),
                context.settings().home());
    }

    private RunFolder createFolder(
            final Plan plan, final BenchmarkSource source, final Path parent, final Instant startedAt) {
        final RunFolder folder =
                RunFolder.create(parent, startedAt, plan.experiment().label(), RunRedaction.of(plan));
        context.dispatch().part().ifPresent(PartFolder::declare);
        final Optional<Path> file = context.dispatch().storedExperiment();
        try {
            folder.writeExperiment(
                    file.isPresent()
                            ? Files.readString(file.get())
                            : storedYaml(source.repeatable(plan), folder.redaction()));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file.orElseThrow() + ": " + e.getMessage(), e);
        }
        if (plan.rows() instanceof SuitePlan) {
            new LinkRequirements(plan.schedule().rows(), false).traces().forEach(folder::writeTrace);
        }
        if (!plan.host().serverManifest().isEmpty()) {
            folder.writeRemoteManifest(plan.host().serverManifest());
        }
        return folder;
    }

    private static String storedYaml(final Experiment experiment, final Redaction redaction) {
        final String jar = experiment.jar().map(file -> file.toAbsolute() + " ").orElse("");
        return "# Repeat this run with: fizeau " + experiment.kind().command() + ' ' + jar + RunFolder.EXPERIMENT_FILE
                + '\n'
                + ExperimentYaml.write(
                        experiment.get(REDACT) ? RunRedaction.withoutFileNames(experiment) : experiment,
                        redaction::maskValues);
    }

    private record MeasuredRun(RunFolder folder, RunOutcome outcome) {}
}
