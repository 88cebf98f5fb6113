package io.fizeau.bench.engine;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Starts the forks of one variant. Called by one thread. */
public interface ForkLauncher {
    /**
     * Runs a row in one fork, without slices. Blocks until the fork has ended or has been killed at its time limit.
     *
     * @param round the zero-based round, among those in which the row takes part.
     * @return the outcome. A failed fork does not throw.
     */
    ForkOutcome run(PlannedRow row, int round);

    /**
     * Runs one fork without slices, which measures the first row and any of the others that can share its JVMs.
     *
     * @return the outcomes of the measured rows; after a failure, only that of the row during which the fork failed.
     * @implSpec the default measures only the first row.
     */
    default Map<PlannedRow, ForkOutcome> runShared(final List<PlannedRow> rows, final int round) {
        return Map.of(rows.getFirst(), run(rows.getFirst(), round));
    }

    /**
     * Starts a row's fork, which warms up and then waits for its first slice. The caller closes it.
     *
     * @param isBlock whether its slices are blocks, which requires {@link #hasBlocks}.
     * @param idleTask must run periodically if this method blocks.
     * @throws IOException if the fork's control socket cannot be created.
     */
    GroupMember launchSliced(PlannedRow row, boolean isBlock, Runnable idleTask) throws IOException;

    /** Returns whether a row can alternate in blocks, which distort less than short slices. */
    default boolean hasBlocks(final PlannedRow row) {
        return false;
    }

    /** Returns whether a successful lone fork shows that its row needs blocks. */
    default boolean needsBlocks(final PlannedRow row, final ForkOutcome lone) {
        return false;
    }

    /** Returns whether any number of sliced forks may have their first turn together. Each outcome must then state its resident memory. */
    default boolean startsConcurrently() {
        return false;
    }
}
