package io.fizeau.bench.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * Runs the forks without slices. Such a fork may also measure rows of the round's later scenarios, whose outcomes wait here
 * for their turn. Used by one thread.
 */
final class UnslicedForks {
    private final BooleanSupplier isStopped;
    private final List<PlannedRow> unmeasuredRows = new ArrayList<>();
    private final Map<PlannedRow, ForkOutcome> waiting = new HashMap<>();

    UnslicedForks(final BooleanSupplier isStopped) {
        this.isStopped = isStopped;
    }

    /** Sets the rows that the next round measures, in execution order. */
    void beginRound(final List<PlannedRow> rows) {
        waiting.clear();
        unmeasuredRows.clear();
        unmeasuredRows.addAll(rows);
    }

    /** Returns a row's outcome in this round. */
    ForkOutcome measure(final ForkLauncher launcher, final PlannedRow row, final int round) {
        unmeasuredRows.remove(row);
        // A fork that fails during another row is repeated without that row.
        while (!waiting.containsKey(row)) {
            final List<PlannedRow> candidates = new ArrayList<>(List.of(row));
            candidates.addAll(unmeasuredRows);
            final Map<PlannedRow, ForkOutcome> outcomes = launcher.runShared(candidates, round);
            waiting.putAll(outcomes);
            if (isStopped.getAsBoolean()) {
                waiting.putIfAbsent(row, outcomes.values().iterator().next().asInterrupted());
            }
            unmeasuredRows.removeAll(waiting.keySet());
        }
        return Objects.requireNonNull(waiting.remove(row));
    }
}
