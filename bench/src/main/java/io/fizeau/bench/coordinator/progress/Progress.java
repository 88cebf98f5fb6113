package io.fizeau.bench.coordinator.progress;

import io.fizeau.bench.common.settings.LaunchSettings.Terminal;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.RunPlan;
import java.util.List;

/** Is told what a run does. All methods are called by the thread that runs it. */
public interface Progress extends AutoCloseable {
    /**
     * What suits the terminal.
     *
     * @param terminal where to show.
     */
    static Progress of(final Terminal terminal, final RunPlan plan) {
        return terminal.isInteractive()
                ? new LiveProgress(terminal, plan)
                : new PlainProgress(terminal.out(), plan, System::nanoTime);
    }

    /** Returns the name of a slice group for a status line. */
    static String groupName(final List<Row> rows) {
        return rows.get(0).measure() + ": " + rows.size() + " forks in time slices";
    }

    /** Something before the rounds has begun. */
    void onStep(String what);

    /**
     * How far a step has come. Shown where it can be written over, else not at all.
     *
     * @param what one phrase.
     */
    default void onDetail(final String what) {}

    /** Something worth a line of its own that stays. */
    void onNote(String line);

    /**
     * A fork has begun.
     *
     * @param index its place in the order run, from 0.
     * @param round its round, from 0.
     */
    void onFork(int index, int round, Row fork);

    /** Reports that the forks of one scenario start together. Their results follow without calls of {@link #onFork}. */
    default void onGroup(final int round, final List<Row> rows) {}

    /**
     * Reports the state of a sequential run after a round.
     *
     * @param estimates one line for each ratio that decides when to stop.
     * @param rounds the rounds until the run may stop next.
     * @param forks the forks of all these rounds.
     */
    default void onEstimates(final List<String> estimates, final int rounds, final int forks) {}

    /**
     * A fork has ended well.
     *
     * @param fork what it measured.
     * @param unit the result's unit.
     */
    default void onResult(final Row fork, final String metric, final double value, final String unit) {}

    /**
     * A fork has failed.
     *
     * @param fork what it was to measure.
     * @param reason why, in one line.
     */
    void onFailure(Row fork, String reason);

    /**
     * A round has ended.
     *
     * @param round the round, from 0.
     */
    default void onRound(final int round) {}

    /** Stops showing anything. Idempotent. */
    @Override
    default void close() {}
}
