package io.fizeau.results.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.fizeau.results.run.Row;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.MetricDirection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RowMetricsTest {
    @TempDir
    Path directory;

    @Test
    void shouldListPercentilesOfSampledRowWithoutJmhDuplicates() {
        final Row row = RunReader.read(Path.of("src/test/resources/jmh-1.37.json")).rows().stream()
                .filter(r -> r.mode().equals("sample"))
                .findFirst()
                .orElseThrow();

        final List<String> names =
                RowMetrics.of(row).stream().map(RowMetric::id).toList();

        assertThat(names).startsWith("mean", "p50").contains("max").noneMatch(name -> name.matches("p\\d\\.\\d+"));
        assertThat(RowMetrics.firstPrimary(row)).map(RowMetric::direction).contains(MetricDirection.LOWER);
    }

    @Test
    void shouldConvertTimesAndRatesAndKeepAnUnknownUnit() throws IOException {
        final Path file = directory.resolve("jmh.json");
        Files.writeString(
                file,
                "[" + result("a.B.time", "avgt", "us/op", 3) + "," + result("a.B.rate", "thrpt", "ops/ms", 4) + ","
                        + result("a.B.other", "avgt", "furlongs", 5) + "]");

        final List<Row> rows = RunReader.read(file).rows();

        assertHeadline(rows.get(0), "time", "ns", MetricDirection.LOWER, 3_000);
        assertHeadline(rows.get(1), "throughput", "1/s", MetricDirection.HIGHER, 4_000);
        assertHeadline(rows.get(2), "score", "furlongs", MetricDirection.LOWER, 5);
        assertThat(RowMetrics.find(rows.get(0), "throughput")).isEmpty();
        final RowMetric allocated =
                RowMetrics.find(rows.get(0), "gc.alloc.rate.norm").orElseThrow();
        assertThat(allocated.unit()).isEqualTo("B/op");
        assertThat(allocated.direction()).isEqualTo(MetricDirection.LOWER);
        final RowMetric counter = RowMetrics.find(rows.get(0), "seen").orElseThrow();
        assertThat(counter.valueIn(rows.get(0).forks().get(0))).isEqualTo(14.0);
        assertThat(counter.direction()).isEqualTo(MetricDirection.NEITHER);
    }

    private static void assertHeadline(
            final Row row, final String name, final String unit, final MetricDirection direction, final double value) {
        final RowMetric headline = RowMetrics.firstPrimary(row).orElseThrow();
        assertThat(headline.id()).isEqualTo(name);
        assertThat(headline.unit()).isEqualTo(unit);
        assertThat(headline.direction()).isEqualTo(direction);
        assertThat(headline.valueIn(row.forks().get(0))).isCloseTo(value, within(1e-9));
    }

    private static String result(final String benchmark, final String mode, final String unit, final double score) {
        final String metric = "{\"score\":%s,\"scoreUnit\":\"%s\",\"rawData\":[[%s,%s]]}";
        return ("{\"benchmark\":\"" + benchmark + "\",\"mode\":\"" + mode + "\",\"primaryMetric\":"
                        + metric.formatted(score, unit, score, score) + ",\"secondaryMetrics\":{\"gc.alloc.rate.norm\":"
                        + metric.formatted(1, "B/op", 1, 1) + ",\"seen\":" + metric.formatted(14, "#", 7, 7))
                + "}}";
    }
}
