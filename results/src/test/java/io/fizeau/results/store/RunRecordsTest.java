package io.fizeau.results.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.StoredRuns;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunRecordsTest {
    private Map<StoreTable, List<List<Object>>> records = Map.of();

    @Test
    void shouldKeepTheErrorTheIterationsAndTheJdkOfAJmhFile() {
        records = StoreFixture.records(Path.of("src/test/resources/jmh-1.37.json"));

        assertThat(where(StoreTable.METRICS, "metric", "mean").get(0))
                .containsEntry("jmh_score", 121.62299465240642)
                .containsEntry("jmh_error", 98.99008070943803);
        assertThat(where(StoreTable.ITERATIONS, "unit", "ops/s"))
                .extracting(record -> record.get("value"))
                .containsExactly(212710529.83772203, 319735027.09894055);
        assertThat(where(StoreTable.ITERATIONS, "result", "gc.alloc.rate.norm")).hasSize(4);
        assertThat(where(StoreTable.RUNS, "jdk", "17.0.15")).hasSize(1);
        assertThat(where(StoreTable.ROWS, "jdk", "17.0.15")).hasSize(2);
    }

    @Test
    void shouldExportTheCommitOfTheProject(@TempDir final Path folder) {
        final RunFolderBuilder run =
                new RunFolderBuilder(folder).transport("tcp-nio", "spinning").closed(0, "tcp-nio", 1_000);
        run.manifest()
                .putObject("project")
                .put("commit", "abc")
                .put("date", "2027-01-08T10:00:00+01:00")
                .put("dirty", true);

        records = StoreFixture.records(run.write());

        assertThat(where(StoreTable.RUNS, "project_commit", "abc"))
                .singleElement()
                .satisfies(record -> assertThat(record)
                        .containsEntry("project_date", Instant.parse("2027-01-08T09:00:00Z"))
                        .containsEntry("project_dirty", true));
    }

    @Test
    void shouldTypeTheParameters() {
        records = StoreFixture.records(Path.of("src/test/resources/stored/manifest-3-unequal-rounds.zip"));

        assertThat(where(StoreTable.PARAMETERS, "parameter", "rtoMin").get(0))
                .containsEntry("number", 2e8)
                .containsEntry("unit", "ns");
        assertThat(where(StoreTable.PARAMETERS, "parameter", "messageBytes").get(0))
                .containsEntry("number", 32.0)
                .containsEntry("unit", "B");
        assertThat(where(StoreTable.PARAMETERS, "parameter", "transport").get(0))
                .containsEntry("number", null);
    }

    @Test
    void shouldExportTheRatioOfTheTableAndThePausesOfEachFork() {
        records = StoreFixture.records(Path.of("src/test/resources/stored/manifest-3-unequal-rounds.zip"));

        assertThat(where(StoreTable.COMPARISONS, "outcome", "5.5x slower (4.7-6.5)"))
                .singleElement()
                .satisfies(record -> assertThat(record)
                        .containsEntry("transport", "tcp-blocking")
                        .containsEntry("baseline", "tcp-nio"));
        assertThat(where(StoreTable.PAUSES, "kind", "host stall")).isNotEmpty();
    }

    @Test
    void shouldBeConsistentInEveryStoredRun() throws IOException {
        for (final Path run : StoredRuns.all()) {
            records = StoreFixture.records(run);
            records.forEach(
                    (table, lines) -> assertThat(lines.stream().map(List::size).distinct())
                            .as("%s of %s", table, run)
                            .isSubsetOf(table.columns().size()));
            assertIntervalsContainTheirValues(run);
            assertHistogramsGiveThePercentiles(run);
        }
    }

    private void assertIntervalsContainTheirValues(final Path run) {
        for (final Map<String, Object> metric : table(StoreTable.METRICS)) {
            if (metric.get("within_run_low") instanceof Double low) {
                assertThat(number(metric, "value"))
                        .as("%s: %s", run, metric)
                        .isBetween(
                                low - 1e-9 * Math.abs(low), number(metric, "within_run_high") + 1e-9 * Math.abs(low));
            }
        }
    }

    private void assertHistogramsGiveThePercentiles(final Path run) {
        final Map<String, List<Map<String, Object>>> histograms =
                table(StoreTable.HISTOGRAMS).stream().collect(Collectors.groupingBy(RunRecordsTest::curve));
        for (final Map<String, Object> point : where(StoreTable.PERCENTILES, "percentile", 99.0)) {
            final List<Map<String, Object>> buckets = Objects.requireNonNull(histograms.get(curve(point)));
            double remaining = 0.99
                            * buckets.stream()
                                    .mapToDouble(bucket -> number(bucket, "count"))
                                    .sum()
                    - 1e-6;
            int index = -1;
            while (remaining > 0) {
                remaining -= number(buckets.get(++index), "count");
            }
            assertThat(number(buckets.get(index), "value_ns"))
                    .as("%s: %s", run, point)
                    .isCloseTo(number(point, "value_ns"), withinPercentage(0.1));
        }
    }

    private static String curve(final Map<String, Object> record) {
        return record.get("row") + " " + record.get("latency");
    }

    private static double number(final Map<String, Object> record, final String column) {
        return ((Number) Objects.requireNonNull(record.get(column))).doubleValue();
    }

    private List<Map<String, Object>> where(final StoreTable table, final String column, final Object value) {
        return table(table).stream()
                .filter(record -> value.equals(record.get(column)))
                .toList();
    }

    private List<Map<String, Object>> table(final StoreTable table) {
        final List<String> columns = table.columns();
        return Objects.requireNonNull(records.get(table)).stream()
                .map(values -> {
                    final Map<String, Object> record = new HashMap<>();
                    columns.forEach(column -> record.put(column, values.get(record.size())));
                    return record;
                })
                .toList();
    }
}
