package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class OwnResultsTest {
    @Test
    void shouldTakeOnlyJmhsResultsOfAStoredRunForAProfilers() throws IOException {
        for (final Path run : StoredRuns.all()) {
            for (final Row row : RunReader.read(run).rows()) {
                if (row.suite().isPresent()) {
                    assertThat(OwnResults.foreignLabels(row))
                            .as("%s", run)
                            .allMatch(label -> label.matches("gc\\..*|p\\d\\.\\d+"));
                }
            }
        }
    }

    /** A column of the store must not depend on which suite has written a metric. */
    @Test
    void shouldAggregateEachSecondaryResultInOneWay() throws IOException {
        final Map<String, Metric> first = new HashMap<>();
        for (final Path run : StoredRuns.all()) {
            for (final Row row : RunReader.read(run).rows()) {
                for (final RowMetric each : RowMetrics.of(row)) {
                    if (row.successfulForks().get(0).secondary(each.id()).isPresent()
                            && row.suite().isPresent()) {
                        first.putIfAbsent(each.id(), each.metric());
                        assertThat(each.metric().aggregation())
                                .as("%s in %s", each.id(), run)
                                .isEqualTo(first.get(each.id()).aggregation());
                    }
                }
            }
        }
    }
}
