package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.Engine;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.bench.engine.SequentialStop;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.Suite;
import io.fizeau.bench.suite.Suites;
import io.fizeau.bench.suite.TransportSuites;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.openjdk.jmh.results.RunResult;

/** Runs a plan of Fizeau's own suites on the {@link Engine}. Not thread-safe. */
public final class SuiteRunner {
    /** The minimum number of forks for which a CDS archive saves more time than it takes to create. */
    private static final int MIN_FORKS_FOR_CDS = 10;

    private final RunPlan plan;
    private final RunLink link;
    private final ProgressListener progress;
    private final GracefulShutdown shutdown;
    private final Map<String, ForkRunner> runners = new HashMap<>();

    /**
     * Creates a runner.
     *
     * @param link the link that the forks use; the caller keeps ownership.
     * @param shutdown signals when to stop early.
     */
    public SuiteRunner(
            final RunPlan plan, final RunLink link, final ProgressListener progress, final GracefulShutdown shutdown) {
        this.plan = plan;
        this.link = link;
        this.progress = progress;
        this.shutdown = shutdown;
    }

    /**
     * Runs all rounds, as {@link Engine#run} does.
     *
     * @param launches the launch configuration of each variant, by variant name.
     */
    public RunOutcome run(
            final RunFolder folder,
            final RunMetadata metadata,
            final Map<String, ForkLaunch> launches,
            final Optional<SequentialStop> sequentialStop,
            final BiConsumer<PlannedRow, RunResult> onResult) {
        final Schedule schedule = plan.schedule();
        final RunRecorder recorder = new RunRecorder(folder, schedule, plan.baseline(), plan.skipped(), metadata);
        try {
            launches.forEach((name, launch) -> runners.put(name, new ForkRunner(plan::jmh, folder, link, launch)));
            archiveClasses();
            return new Engine(schedule, runners, recorder, progress, shutdown::isRequested)
                    .run(sequentialStop, onResult);
        } finally {
            runners.values().forEach(ForkRunner::close);
        }
    }

    /**
     * Creates a CDS archive if the run has no variants. Not every build, JDK and garbage collector supports an archive,
     * and all variants must start under the same conditions.
     */
    private void archiveClasses() {
        final ForkRunner runner = runners.get(PlannedVariant.DEFAULT.name());
        if (runner == null || plan.forkCount() < MIN_FORKS_FOR_CDS) {
            return;
        }
        plan.rows().stream()
                .filter(row -> Suites.of(row.benchmark())
                        .filter(
                                List.of(TransportSuites.ROUND_TRIP, TransportSuites.OPEN_LOOP, TransportSuites.RECOVERY)
                                        ::contains)
                        .isPresent())
                // The last row is selected because an in-process transport, which loads no server classes, is usually
                // first.
                .reduce((first, second) -> second)
                .ifPresent(row -> {
                    progress.onStep("creating a class data archive, so that forks start faster");
                    runner.archiveClasses(row);
                });
    }

    /** Throws an {@link ExperimentException} if {@code --flamegraph} cannot profile an experiment. */
    public static void checkProfiling(final RunPlan plan, final Experiment experiment) {
        if (experiment.server().isExternal()) {
            throw rejection("cannot profile a server that this run does not start: use --hosts instead of --server");
        }
        if (plan.rows().stream()
                .anyMatch(row -> !plan.jmh(row).options().getProfilers().isEmpty())) {
            throw rejection("cannot be combined with JMH's -prof: use one profiler in each run");
        }
        for (final PlannedRow row : plan.rows()) {
            final Suite suite = Suites.forPlanning(row.benchmark());
            if (!suite.countsMessageCosts()) {
                throw rejection("does not apply to suite " + suite.label()
                        + ", whose result does not depend on CPU time: select others with --suites");
            }
            if (!row.params().containsKey("server") || suite.linkUse() == LinkUse.REPLACED) {
                throw rejection("needs one client and one server, so it does not apply to "
                        + Suites.of(row.benchmark())
                                .map(known -> "suite " + known.label())
                                .orElse(row.benchmark())
                        + ": select others with --suites");
            }
        }
    }

    private static ExperimentException rejection(final String reason) {
        return new ExperimentException("flamegraph", "--flamegraph " + reason);
    }

    /** Returns the profiler of the plan's rows, for the same launch configurations as {@link #run}. */
    public ProfileRunner.ForkProfiler profiler(final RunFolder folder, final Map<String, ForkLaunch> launches) {
        return (row, round) -> {
            try (ForkRunner runner =
                    new ForkRunner(plan::jmh, folder, link, Objects.requireNonNull(launches.get(row.variant())))) {
                return runner.profile(row, round);
            }
        };
    }
}
