package io.fizeau.results.compare;

import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.Validity;
import java.util.List;
import java.util.stream.Stream;

/**
 * A row and its baseline: the input of the {@link ComparisonEngine}.
 *
 * @param scenario pairings of one scenario are compared on a common basis.
 * @param baseline one entry for each session that has the row; may be empty.
 * @param candidate the same for the compared row.
 * @param note a remark about how the rows were matched; usually empty.
 */
record Pairing(RowKey scenario, List<SessionRow> baseline, List<SessionRow> candidate, String note) {
    /** Returns the key of the compared row, or that of the baseline if the row is absent. */
    RowKey key() {
        return (candidate.isEmpty() ? baseline : candidate).get(0).key();
    }

    RowKey baselineKey() {
        return (baseline.isEmpty() ? candidate : baseline).get(0).key();
    }

    Stream<SessionRow> sessions() {
        return Stream.concat(candidate.stream(), baseline.stream());
    }

    /**
     * A row as one session measured it.
     *
     * @param key the row's key, with the JMH conditions that distinguish it in any session.
     */
    record SessionRow(RowKey key, Run run, Row row, Validity validity) {
        /** Returns the id that both folders of an old interleaved run share; empty for any other run. */
        String interleavedId() {
            return run.manifest().interleaved().map(Manifest.Interleaved::id).orElse("");
        }
    }
}
