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
final class UnslicedForks implements AutoCloseable {
    /** The files of waiting outcomes have positions that neither a run nor {@link SpareGroups} reaches. */
    private static final int FIRST_WAITING_INDEX = 2_000_000_000;

    private final RunWriter writer;
    private final BooleanSupplier isStopped;
    private final List<PlannedRow> roundRows = new ArrayList<>();
    private final List<PlannedRow> unmeasuredRows = new ArrayList<>();
    private final Map<PlannedRow, ForkOutcome> waiting = new HashMap<>();

    UnslicedForks(final RunWriter writer, final BooleanSupplier isStopped) {
        this.writer = writer;
        this.isStopped = isStopped;
    }

    /** Sets the rows that the next round measures, in execution order. */
    void beginRound(final List<PlannedRow> rows) {
        close();
        roundRows.addAll(rows);
        unmeasuredRows.addAll(rows);
    }

    /** Returns a row's outcome in this round, with its files at the given position. */
    ForkOutcome measure(final ForkLauncher launcher, final PlannedRow row, final int index, final int round) {
        if (waiting.containsKey(row)) {
            writer.renumberFork(waitingIndex(row), index);
        }
        unmeasuredRows.remove(row);
        // A fork that fails during another row is repeated without that row.
        while (!waiting.containsKey(row)) {
            final List<PlannedRow> candidates = new ArrayList<>(List.of(row));
            candidates.addAll(unmeasuredRows);
            final Map<PlannedRow, ForkOutcome> outcomes =
                    launcher.runShared(candidates, each -> each.equals(row) ? index : waitingIndex(each), round);
            waiting.putAll(outcomes);
            if (isStopped.getAsBoolean()) {
                waiting.putIfAbsent(row, outcomes.values().iterator().next().asInterrupted());
            }
            unmeasuredRows.removeAll(waiting.keySet());
        }
        return Objects.requireNonNull(waiting.remove(row));
    }

    private int waitingIndex(final PlannedRow row) {
        return FIRST_WAITING_INDEX + roundRows.indexOf(row);
    }

    /** Ends the round, and deletes the files of the outcomes that are still waiting. */
    @Override
    public void close() {
        waiting.keySet().forEach(row -> writer.discardFork(waitingIndex(row)));
        waiting.clear();
        roundRows.clear();
        unmeasuredRows.clear();
    }
}
