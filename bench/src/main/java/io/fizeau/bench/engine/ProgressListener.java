package io.fizeau.bench.engine;

import io.fizeau.results.metric.MetricValue;
import java.util.List;

/** A listener for the progress of a run. All methods are called by the thread that executes the run. */
public interface ProgressListener extends AutoCloseable {
    /** Returns the name of a slice group for a status line. */
    static String groupName(final List<PlannedRow> rows) {
        return rows.get(0).scenarioLabel() + ": " + rows.size() + " forks in time slices";
    }

    /** Reports the start of a step other than a recorded fork. */
    void onStep(String description);

    /** Reports progress within a step, as a short phrase. Only interactive terminals show it. */
    default void onDetail(final String description) {}

    /** Prints a line that stays on the terminal when the display is redrawn. */
    void onMessage(String line);

    /**
     * Reports the start of a fork.
     *
     * @param index the zero-based position in execution order.
     * @param round the zero-based round.
     */
    void onForkStart(int index, int round, PlannedRow row);

    /**
     * Reports that the forks of one scenario start together as a slice group. {@link #onForkStart} is not called for these
     * forks.
     */
    default void onGroupStart(final int round, final List<PlannedRow> rows) {}

    /**
     * Reports the state of a sequential run after a round.
     *
     * @param estimates one line for each ratio that the stopping rule evaluates.
     * @param rounds the total number of rounds after which the stopping rule is evaluated next.
     * @param totalForks the total number of forks in those rounds.
     */
    default void onEstimates(final List<String> estimates, final int rounds, final int totalForks) {}

    /** Reports a successful fork, with the value of its first primary metric. */
    default void onResult(final PlannedRow row, final MetricValue value) {}

    /**
     * Reports a failed fork.
     *
     * @param reason a one-line explanation.
     */
    void onFailure(PlannedRow row, String reason);

    /**
     * Reports the end of a round.
     *
     * @param round the zero-based round.
     */
    default void onRoundEnd(final int round) {}

    /** Stops the display. Idempotent. */
    @Override
    default void close() {}
}
