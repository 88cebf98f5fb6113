package io.fizeau.results.compare;

import io.fizeau.results.run.RowKey;
import java.util.List;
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

    RowKey baselineKey() {
        return (baseline.isEmpty() ? candidate : baseline).get(0).key();
    }

    Stream<RunRow> rows() {
        return Stream.concat(candidate.stream(), baseline.stream());
    }
}
