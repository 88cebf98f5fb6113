package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metric;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OwnResultsTest {
    @Test
    void shouldTakeOnlyJmhsResultsOfAStoredRunForAProfilers() throws IOException {
        for (final Path run : runs()) {
            for (final Row row : RunReader.read(run).rows()) {
                if (row.suite().isPresent()) {
                    assertThat(OwnResults.foreignLabels(row))
                            .as("%s", run)
                            .allMatch(label -> label.matches("gc\\..*|p\\d\\.\\d+"));
                }
            }
        }
    }

    /** Any suite may write these. One with a prefix belongs to the suite that declares it. */
    @Test
    void shouldAggregateEachResultWithoutAPrefixInOneWay() throws IOException {
        final Map<String, Metric> first = new HashMap<>();
        for (final Path run : runs()) {
            for (final Row row : RunReader.read(run).rows()) {
                for (final RowMetric each : RowMetrics.of(row)) {
                    if (!each.id().contains(":")
                            && row.successfulForks().get(0).secondary(each.id()).isPresent()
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

    /** Those of the Python package have size classes with too few messages for a median. */
    private static List<Path> runs() throws IOException {
        try (Stream<Path> earlier = Files.list(StoredRuns.OF_EARLIER_RELEASES);
                Stream<Path> ofPython = Files.list(Path.of("../notebooks/tests/runs"))) {
            return Stream.of(
                            StoredRuns.all().stream(),
                            earlier.filter(file -> file.getFileName().toString().startsWith("manifest-")),
                            ofPython)
                    .flatMap(runs -> runs)
                    .toList();
        }
    }
}
