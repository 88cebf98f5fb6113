package io.fizeau.bench.coordinator.run;

import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.coordinator.runfolder.ProfileFiles;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.ForkProfiler;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.engine.Schedule;
import io.fizeau.core.error.TransportException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Runs the extra forks of {@code --flamegraph}, after the measured rounds. They are not in the manifest, so no verdict
 * or export sees them. Not thread-safe.
 */
public final class ProfileRunner {
    /** The number of profiled forks of each row. Their variance is part of the test whether a frame grew. */
    public static final int ROUNDS = 3;

    private final Schedule schedule;
    private final ForkProfiler profiler;

    /** Creates a runner for the rows of a schedule. */
    public ProfileRunner(final Schedule schedule, final ForkProfiler profiler) {
        this.schedule = schedule;
        this.profiler = profiler;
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
            final ProgressListener progress,
            final GracefulShutdown shutdown) {
        final ProfileFiles files = new ProfileFiles(folder);
        final Set<PlannedRow> failedRows = new HashSet<>();
        final List<PlannedRow> order = new ArrayList<>(schedule.executionOrder(0).stream()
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
                    progress.onProfileStart(
                            row, "profiling " + startedCount + '/' + ROUNDS * order.size() + ": " + row);
                    try {
                        files.write(row, profileWithOneRetry(row, round, progress, shutdown));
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
    private ProfiledFork profileWithOneRetry(
            final PlannedRow row, final int round, final ProgressListener progress, final GracefulShutdown shutdown) {
        try {
            return profiler.profile(row, round);
        } catch (final TransportException e) {
            if (shutdown.isRequested()) {
                throw e;
            }
            progress.onStep("profiling " + row + " again, because it failed: " + TransportException.messageOf(e));
            return profiler.profile(row, round);
        }
    }
}
