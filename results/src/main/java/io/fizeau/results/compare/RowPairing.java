package io.fizeau.results.compare;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A row and its baseline: the input of the {@link ComparisonEngine}.
 *
 * @param baseline the baseline row of each run that has it; may be empty.
 * @param candidate the compared row of each run that has it; may be empty.
 * @param warning a warning about how the rows were matched; usually empty.
 */
record RowPairing(List<RunRow> baseline, List<RunRow> candidate, String warning) {
    /** Returns the key of the compared row, or the baseline's key if the row is absent. */
    RowKey key() {
        return (candidate.isEmpty() ? baseline : candidate).get(0).key();
    }

    /** Returns a copy with another view of the same forks. */
    RowPairing with(final UnaryOperator<Row> view) {
        return new RowPairing(
                baseline.stream().map(row -> row.with(view)).toList(),
                candidate.stream().map(row -> row.with(view)).toList(),
                warning);
    }

    RowKey baselineKey() {
        return (baseline.isEmpty() ? candidate : baseline).get(0).key();
    }

    Stream<RunRow> rows() {
        return Stream.concat(candidate.stream(), baseline.stream());
    }
}
