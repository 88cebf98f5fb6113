package io.fizeau.bench.engine;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;

/** The progress of one scenario in one round: the rows that still need a fork, and what their attempts have shown. Not thread-safe. */
final class ScenarioRound {
    private final List<PlannedRow> pendingRows;
    private final int round;
    private final BiConsumer<PlannedRow, ForkOutcome> consumer;
    private final SliceControl control = new SliceControl();
    private final Set<PlannedRow> distortionSuspects = new HashSet<>();
    private int nextIndex; // written by record
    private boolean isLowOnMemory; // written by markLowOnMemory

    ScenarioRound(
            final List<PlannedRow> rows,
            final int firstIndex,
            final int round,
            final BiConsumer<PlannedRow, ForkOutcome> consumer) {
        this.pendingRows = new ArrayList<>(rows);
        this.nextIndex = firstIndex;
        this.round = round;
        this.consumer = consumer;
    }

    /** Returns a copy of the rows without an outcome, in execution order. */
    List<PlannedRow> pendingRows() {
        return List.copyOf(pendingRows);
    }

    int round() {
        return round;
    }

    /** Returns the position of the next recorded fork in the run. */
    int nextIndex() {
        return nextIndex;
    }

    SliceControl control() {
        return control;
    }

    /** Passes on the outcome of a row, whose files are at {@link #nextIndex}. */
    void record(final PlannedRow row, final ForkOutcome outcome) {
        consumer.accept(row, outcome);
        pendingRows.remove(row);
        nextIndex++;
    }

    /** Returns whether this is the first time in this round that slices seem to distort the row. */
    boolean addDistortionSuspect(final PlannedRow row) {
        return distortionSuspects.add(row);
    }

    void markLowOnMemory() {
        isLowOnMemory = true;
    }

    boolean isLowOnMemory() {
        return isLowOnMemory;
    }
}
