package io.fizeau.bench.coordinator.selftest;

import io.fizeau.bench.engine.PlannedRow;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The results of a fork series, with one fork per row and round. Immutable.
 *
 * @param folder the run folder.
 * @param forks the forks of each row, in round order.
 */
public record ForkSeriesResults(Path folder, Map<PlannedRow, List<SelfTestForkResult>> forks) {
    /** Copies the map. */
    public ForkSeriesResults {
        forks = Map.copyOf(forks);
    }

    /** Returns the forks of a row, one per round. */
    public List<SelfTestForkResult> forksOf(final PlannedRow row) {
        return forks.getOrDefault(row, List.of());
    }

    /** Returns the first fork of a row. */
    public SelfTestForkResult firstFork(final PlannedRow row) {
        return forksOf(row).get(0);
    }
}
