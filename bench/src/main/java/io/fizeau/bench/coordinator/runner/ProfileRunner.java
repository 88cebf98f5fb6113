package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.coordinator.plan.Experiment;
import io.fizeau.bench.coordinator.plan.ExperimentException;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.runfolder.ProfileFiles;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.suite.LinkUse;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Runs the extra forks of {@code --flamegraph}, after the measured rounds. They are not in the manifest, so no verdict
 * or export sees them. Not thread-safe.
 */
public final class ProfileRunner {
    /** The number of profiled forks of each row. Their variance is part of the test whether a frame grew. */
    public static final int ROUNDS = 3;

    private final RunPlan plan;
    private final Map<String, ForkLaunch> launches;

    /**
     * Creates a runner.
     *
     * @param launches the launch configuration by variant name, for the variants that are built already.
     * @throws ExperimentException if the experiment cannot be profiled.
     */
    public ProfileRunner(final RunPlan plan, final Experiment experiment, final Map<String, ForkLaunch> launches) {
        this.plan = plan;
        this.launches = launches;
        if (experiment.server().isExternal()) {
            throw rejection("cannot profile a server that this run does not start: use --hosts instead of --server");
        }
        if (plan.rows().stream()
                .anyMatch(row -> !plan.jmh(row).options().getProfilers().isEmpty())) {
            throw rejection("cannot be combined with JMH's -prof: use one profiler in each run");
        }
        for (final PlannedRow row : plan.rows()) {
            if (!row.params().containsKey("server")
                    || Suites.forPlanning(row.benchmark()).linkUse() == LinkUse.REPLACED) {
                throw rejection("needs one client and one server, so it does not apply to "
                        + Suites.of(row.benchmark())
                                .map(suite -> "suite " + suite.label())
                                .orElse(row.benchmark())
                        + ": select others with --suites");
            }
        }
    }

    private static ExperimentException rejection(final String reason) {
        return new ExperimentException("flamegraph", "--flamegraph " + reason);
    }

    /** Returns the number of forks if all rows are profiled. */
    public int forkCount() {
        return ROUNDS * plan.rows().size();
    }

    /**
     * Profiles rows in interleaved rounds. A row whose fork fails is not profiled again; the failure is stored.
     *
     * @param rows the rows of the plan that were measured successfully.
     * @param measured the outcome of the measured rounds.
     * @return that outcome, made incomplete if profiling was interrupted or a file cannot be written.
     */
    public RunOutcome run(
            final Set<PlannedRow> rows,
            final RunOutcome measured,
            final RunFolder folder,
            final RunLink link,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {
        final ProfileFiles files = new ProfileFiles(folder);
        final Set<PlannedRow> failedRows = new HashSet<>();
        final List<PlannedRow> order = new ArrayList<>(plan.schedule().executionOrder(0).stream()
                .flatMap(List::stream)
                .filter(rows::contains)
                .toList());
        int startedCount = 0;
        try {
            for (int round = 0; round < ROUNDS; round++) {
                for (final PlannedRow row : order) {
                    startedCount++;
                    if (failedRows.contains(row) || shutdown.isRequested()) {
                        continue;
                    }
                    progress.onStep("profiling " + startedCount + '/' + ROUNDS * order.size() + ": " + row);
                    final ForkLaunch launch = Objects.requireNonNull(launches.get(row.variant()));
                    try (ForkRunner runner = new ForkRunner(plan::jmh, folder, link, launch)) {
                        files.write(row, profileWithOneRetry(runner, row, round, progress, shutdown));
                    } catch (final TransportException e) {
                        failedRows.add(row);
                        files.writeFailure(
                                row, shutdown.isRequested() ? "interrupted" : TransportException.messageOf(e));
                    }
                }
                // Alternating the direction keeps a drift of the host from favouring one row.
                Collections.reverse(order);
            }
        } catch (final UncheckedIOException e) {
            return new RunOutcome(false, String.valueOf(e.getMessage()), measured.failedForks());
        }
        return new RunOutcome(!shutdown.isRequested(), "", measured.failedForks() + failedRows.size());
    }

    /** Repeats a failed fork once, and reports that. A profile enters no verdict, so the repetition cannot bias one. */
    private static ProfiledFork profileWithOneRetry(
            final ForkRunner runner,
            final PlannedRow row,
            final int round,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {
        try {
            return runner.profile(row, round);
        } catch (final TransportException e) {
            if (shutdown.isRequested()) {
                throw e;
            }
            progress.onStep("profiling " + row + " again, because it failed: " + TransportException.messageOf(e));
            return runner.profile(row, round);
        }
    }
}
