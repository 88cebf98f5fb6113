package io.fizeau.bench.engine;

import io.fizeau.results.run.Run;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A listener for the progress of a run. All methods are called by the thread that executes the run, and never while a fork
 * runs. A listener has no thread of its own, which would take CPU time from a measurement.
 */
public interface ProgressListener extends AutoCloseable {

    /** Reports the start of a step other than a recorded fork. */
    void onStep(String description);

    /** Reports progress within a step, as a short phrase. Only interactive terminals show it. */
    default void onDetail(final String description) {}

    /** Prints a line that stays on the terminal when the display is redrawn. */
    void onMessage(String line);

    /** Reports that one fork is about to start, or several as a slice group. */
    default void onForksStart(final List<PlannedRow> rows) {}

    /** Reports that a lone fork is about to start, which checks the slices of a row and is not recorded. */
    default void onControlStart(final PlannedRow row) {}

    /** Reports that a profiled fork is about to start, after the last round. */
    default void onProfileStart(final PlannedRow row, final String description) {}

    /**
     * Reports that a fork is recorded, which may have failed.
     *
     * @param time how long it ran; the row's part of that if rows share the fork.
     * @param results reads the run so far, as {@link RunWriter#read} does.
     */
    default void onForkEnd(final PlannedRow row, final Duration time, final Supplier<Optional<Run>> results) {}

    /** Reports that all forks of a scenario in this round are recorded. */
    default void onScenarioEnd(final Supplier<Optional<Run>> results) {}

    /**
     * Reports the end of a round.
     *
     * @param rounds the total number of rounds; in a sequential run, up to the next interim analysis.
     * @param remainingForks the number of forks that each row still has in those rounds.
     */
    default void onRoundEnd(final int rounds, final Map<PlannedRow, Integer> remainingForks) {}

    /** Reports that a suite has all its rounds, and that the next one starts with its first. */
    default void onSuiteEnd(final Supplier<Optional<Run>> results) {}

    /** Reports that all rounds are finished, and that those of other rows follow. */
    default void onNextSchedule(final Schedule schedule) {}

    /** Stops the display. Idempotent. */
    @Override
    default void close() {}
}
