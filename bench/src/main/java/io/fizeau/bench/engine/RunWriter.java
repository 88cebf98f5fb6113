package io.fizeau.bench.engine;

import io.fizeau.results.run.Run;
import io.fizeau.results.run.StoppingStatus;
import java.util.Optional;

/** The run folder, as the engine writes it. A write error does not throw; see {@link #writeError()}. Used by one thread. */
public interface RunWriter {
    /** Returns the recorded forks; empty if there are none or they are unreadable, which the final report explains. */
    Optional<Run> read();

    /**
     * Records a fork at the next position in execution order, and writes its files.
     *
     * @param round the zero-based round.
     * @param orderInRound the zero-based position within the round.
     */
    void add(PlannedRow row, int round, int orderInRound, ForkOutcome outcome);

    /** Returns the number of recorded forks, including failed ones. */
    int forkCount();

    /** Deletes the files of a fork that is not recorded. */
    void discardFork(int index);

    /** Moves the files of a fork that is not recorded yet to the position of a discarded fork. */
    void renumberFork(int index, int newIndex);

    /** Records that a row gets no more forks. */
    void abandon(PlannedRow row, String reason);

    /** Records the state of a sequential run, and its updated number of planned rounds. */
    void onStoppingStatus(StoppingStatus state, int rounds);

    /** Records that a round has completed. */
    void onRoundEnd();

    /**
     * Writes the final manifest.
     *
     * @param reason why the run stopped early, or empty.
     */
    void finish(boolean isComplete, String reason);

    /** Returns the first write error, with the file name and the reason; empty if there was none. */
    String writeError();
}
