package io.fizeau.bench.engine;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;

/** Starts the forks of one variant. Called by one thread. */
public interface ForkLauncher {
    /**
     * Runs a row in one fork, without slices. Blocks until the fork has ended or has been killed at its time limit.
     *
     * @param index the fork's position in execution order, which names its files.
     * @param round the zero-based round, among those in which the row takes part.
     * @return the outcome. A failed fork does not throw.
     */
    ForkOutcome run(PlannedRow row, int index, int round);

    /**
     * Runs one fork without slices, which measures the first row and any of the others that can share its JVMs.
     *
     * @param indexes returns the position that names a row's files.
     * @return the outcomes of the measured rows; after a failure, only that of the row during which the fork failed.
     * @implSpec the default measures only the first row.
     */
    default Map<PlannedRow, ForkOutcome> runShared(
            final List<PlannedRow> rows, final ToIntFunction<PlannedRow> indexes, final int round) {
        return Map.of(rows.get(0), run(rows.get(0), indexes.applyAsInt(rows.get(0)), round));
    }

    /**
     * Starts a row's fork, which warms up and then waits for its first slice. The caller closes it.
     *
     * @param index the fork's position in execution order, which names its files.
     * @param idleTask must run periodically if this method blocks.
     * @throws IOException if the fork's control socket cannot be created.
     */
    GroupMember launchSliced(PlannedRow row, int index, Runnable idleTask) throws IOException;

    /** Gives the later forks of a row's scenario longer slices, which distort less. Returns false if there are none. */
    default boolean lengthenSlices(final PlannedRow row) {
        return false;
    }

    /** Returns whether any number of sliced forks may have their first turn together. Each outcome must then state its resident memory. */
    default boolean startsConcurrently() {
        return false;
    }
}
