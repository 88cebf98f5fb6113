package io.fizeau.bench.engine;

import io.fizeau.results.run.Run;
import io.fizeau.results.run.StoppingStatus;
import java.util.List;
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

    /** Returns the number of forks that were ever added, which is the index of the next. */
    int forkCount();

    /** Records scenarios that are about to run. */
    void onScenarios(List<PlannedScenario> scenarios);

    /** Records the new method of a scenario, and drops its forks that have a result and no violation. */
    void onMethodChange(PlannedScenario scenario);

    /** Records that a row gets no more forks. */
    void abandon(PlannedRow row, String reason);

    /** Records the state of a sequential run, and its updated number of planned rounds. */
    void onStoppingStatus(StoppingStatus state, int rounds);

    /** Records that a round has completed. */
    void onRoundEnd();

    /** Returns the first write error, with the file name and the reason; empty if there was none. */
    String writeError();
}
