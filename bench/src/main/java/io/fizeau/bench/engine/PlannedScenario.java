package io.fizeau.bench.engine;

import io.fizeau.results.run.MeasurementMethod;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Rows that are compared with each other, and so share their rounds and their method. Immutable.
 *
 * @param stage the scenarios of one stage finish all their rounds before those of the next start.
 * @param method the first method to try.
 * @param reason why the forks run alone; empty if the result need not say so.
 * @param controlledRows the rows whose code is not known to tolerate slices, so that lone forks must confirm their results.
 */
public record PlannedScenario(
        int stage, List<PlannedRow> rows, MeasurementMethod method, String reason, Set<PlannedRow> controlledRows) {
    /** Copies the collections. */
    public PlannedScenario {
        rows = List.copyOf(rows);
        controlledRows = Set.copyOf(controlledRows);
    }

    /** Returns a scenario whose forks run one after the other. */
    public static PlannedScenario alone(final List<PlannedRow> rows, final String reason) {
        return new PlannedScenario(0, rows, MeasurementMethod.ALONE, reason, Set.of());
    }

    /** Returns a scenario whose forks alternate in time slices. */
    public static PlannedScenario sliced(final List<PlannedRow> rows, final Predicate<PlannedRow> isControlled) {
        return new PlannedScenario(
                0,
                rows,
                MeasurementMethod.SLICED,
                "",
                rows.stream().filter(isControlled).collect(Collectors.toSet()));
    }

    /** Returns the planned rounds, to which sequential stopping may add. */
    public int rounds() {
        return rows.getFirst().rounds();
    }

    /** Returns a short name of what the rows share. */
    public String label() {
        return rows.getFirst().scenarioLabel();
    }

    /** Returns whether its forks alternate, in short slices or in blocks. */
    public boolean isSliced() {
        return method != MeasurementMethod.ALONE;
    }

    /** A single row has nothing to alternate with. */
    PlannedScenario only(final Predicate<PlannedRow> isIncluded) {
        final List<PlannedRow> kept = rows.stream().filter(isIncluded).toList();
        return (isSliced() && kept.size() > 1 ? sliced(kept, controlledRows::contains) : alone(kept, reason))
                .inStage(stage);
    }

    PlannedScenario inStage(final int newStage) {
        return new PlannedScenario(newStage, rows, method, reason, controlledRows);
    }

    PlannedScenario with(final MeasurementMethod newMethod, final String newReason) {
        return new PlannedScenario(stage, rows, newMethod, newReason, controlledRows);
    }
}
