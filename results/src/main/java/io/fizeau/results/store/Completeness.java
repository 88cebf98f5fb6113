package io.fizeau.results.store;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Run;
import java.util.List;
import java.util.function.Function;

/** How much of a run a copy has. A copy never replaces one that has more. */
record Completeness(long successfulForks, long rowsWithHistograms) {
    static Completeness of(final Run run) {
        return new Completeness(
                run.rows().stream()
                        .mapToLong(row -> row.successfulForks().size())
                        .sum(),
                run.rows().stream()
                        .map(row -> row.successfulForks())
                        .filter(forks -> !forks.isEmpty() && forks.stream().allMatch(Completeness::hasHistogram))
                        .count());
    }

    /**
     * Measures a stored run.
     *
     * @param tables returns the query for a table that contains the run.
     */
    static Completeness of(final String run, final Function<StoreTable, String> tables, final DuckDb duckDb) {
        final String ofRun = ") WHERE run = " + DuckDb.sqlLiteral(run) + ')';
        final List<String> counts = duckDb.texts(
                        "SELECT (SELECT coalesce(sum(forks_ok), 0) FROM (" + tables.apply(StoreTable.ROWS) + ofRun
                                + ", (SELECT count(DISTINCT row) FROM (" + tables.apply(StoreTable.HISTOGRAMS) + ofRun)
                .get(0);
        return new Completeness(Long.parseLong(counts.get(0)), Long.parseLong(counts.get(1)));
    }

    boolean lacksPartOf(final Completeness other) {
        return successfulForks < other.successfulForks || rowsWithHistograms < other.rowsWithHistograms;
    }

    private static boolean hasHistogram(final ForkResult fork) {
        return !fork.latencies().logs().isEmpty() || fork.samples().count() > 0;
    }
}
