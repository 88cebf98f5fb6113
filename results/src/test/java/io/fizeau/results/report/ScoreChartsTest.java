package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

class ScoreChartsTest {
    @TempDir
    private Path folder = Path.of("");

    @Test
    void shouldPlotEachMetricByTheNumericParameterWithTheErrorOfJmh() throws IOException {
        final List<Chart> charts = charts(
                entry("A.get", "avgt", "us/op", 8, "size", "1000"),
                entry("A.get", "avgt", "us/op", 2, "size", "10"),
                entry("A.put", "avgt", "ms/op", 4, "size", "10"));

        assertThat(charts)
                .extracting(
                        chart -> chart.series().get(0).metric(),
                        chart -> chart.y().unit(),
                        chart -> chart.x().label())
                .containsExactly(
                        tuple("time", AxisUnit.TIME, "size"), tuple("gc.alloc.rate.norm", AxisUnit.BYTES, "size"));
        assertThat(charts.get(0).series()).extracting(ChartSeries::name).containsExactly("get", "put");
        assertThat(points(charts.get(0)))
                .extracting(ChartPoint::x, point -> Math.round(point.min()), point -> Math.round(point.max()))
                .containsExactly(
                        tuple(10.0, 1500L, 2500L), tuple(1000.0, 7500L, 8500L), tuple(10.0, 3_500_000L, 4_500_000L));
        assertThat(points(charts.get(1))).extracting(ChartPoint::max).containsOnly(25.0);
        assertThat(charts.get(0).caption()).contains("JMH's error");
    }

    @Test
    void shouldNeverMixModesOrUnits() throws IOException {
        assertThat(charts(
                        entry("A.a", "avgt", "us/op", 1),
                        entry("A.b", "ss", "us/op", 1),
                        entry("A.c", "thrpt", "ops/s", 1),
                        entry("A.d", "thrpt", "MB/s", 1),
                        entry("A.e", "thrpt", "frames", 1)))
                .filteredOn(chart -> chart.y().unit() != AxisUnit.BYTES)
                .hasSize(5)
                .allSatisfy(chart -> assertThat(points(chart)).hasSize(1));
    }

    @Test
    void shouldListCategoricalParametersHorizontally() throws IOException {
        final Chart chart = charts(
                        entry("A.a", "avgt", "ns/op", 1, "size", "10"), entry("A.a", "avgt", "ns/op", 2, "size", "all"))
                .get(0);

        assertThat(chart.isHorizontal()).isTrue();
        assertThat(chart.categories()).containsExactly("size=10", "size=all");
        assertThat(points(chart)).extracting(ChartPoint::note).containsExactly("1.00 ns", "2.00 ns");
    }

    @Test
    void shouldSplitManyLinesAndPlotEveryRowOnce() throws IOException {
        final List<ObjectNode> entries = new ArrayList<>();
        for (int method = 0; method < 20; method++) {
            for (final String kind : List.of("x", "y")) {
                for (final String size : List.of("0", "1", "8")) {
                    entries.add(entry("A.m" + method, "avgt", "ns/op", 5, "kind", kind, "size", size));
                }
            }
        }

        final List<Chart> charts = charts(entries.toArray(ObjectNode[]::new)).stream()
                .filter(chart -> chart.y().unit() == AxisUnit.TIME)
                .toList();

        assertThat(charts).extracting(Chart::title).doesNotHaveDuplicates();
        assertThat(charts).allSatisfy(chart -> {
            assertThat(chart.categories()).containsExactly("0", "1", "8");
            assertThat(chart.series()).extracting(ChartSeries::colour).doesNotHaveDuplicates();
        });
        assertThat(charts.stream()
                        .flatMap(chart -> points(chart).stream())
                        .map(ChartPoint::row)
                        .sorted())
                .containsExactlyElementsOf(
                        IntStream.range(0, entries.size()).boxed().toList());
    }

    @Test
    void shouldPlotThePercentilesOfAFileWithoutHistograms() throws IOException {
        final ObjectNode entry = entry("A.a", "sample", "us/op", 3);
        entry.withObject("/primaryMetric/scorePercentiles")
                .put("0.0", 1)
                .put("50.0", 2)
                .put("99.0", 7)
                .put("100.0", 9);

        assertThat(charts(entry))
                .filteredOn(chart -> chart.name().equals("percentiles"))
                .flatMap(ScoreChartsTest::points)
                .extracting(ChartPoint::y)
                .containsExactly(1000.0, 2000.0, 7000.0, 9000.0);
    }

    /** Returns an entry of a JMH file with an error of 0.5, and an allocation of 24 +- 1 bytes. */
    static ObjectNode entry(
            final String benchmark, final String mode, final String unit, final double score, final String... params) {
        final ObjectNode entry = Json.MAPPER
                .createObjectNode()
                .put("benchmark", "x." + benchmark)
                .put("mode", mode)
                .put("threads", 1);
        for (int i = 0; i < params.length; i += 2) {
            entry.withObject("/params").put(params[i], params[i + 1]);
        }
        fill(entry.putObject("primaryMetric"), score, 0.5, unit);
        fill(entry.putObject("secondaryMetrics").putObject("gc.alloc.rate.norm"), 24, 1, "B/op");
        return entry;
    }

    private static void fill(final ObjectNode metric, final double score, final double error, final String unit) {
        metric.put("score", score)
                .put("scoreError", error)
                .put("scoreUnit", unit)
                .putArray("rawData")
                .addArray()
                .add(score);
    }

    static Run read(final Path folder, final ObjectNode... entries) throws IOException {
        return RunReader.read(Files.writeString(folder.resolve("jmh.json"), Json.MAPPER.writeValueAsString(entries)));
    }

    private List<Chart> charts(final ObjectNode... entries) throws IOException {
        return RunCharts.of(RunEvaluation.of(read(folder, entries))).stream()
                .filter(chart -> !chart.name().equals("effects"))
                .toList();
    }

    private static List<ChartPoint> points(final Chart chart) {
        return chart.series().stream().flatMap(line -> line.points().stream()).toList();
    }
}
