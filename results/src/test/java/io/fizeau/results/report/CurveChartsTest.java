package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CurveChartsTest {
    @Test
    void shouldAgreeWithTheTable() {
        final Run run = RunReader.read(Path.of("src/test/runs/quick"));
        assertThat(run.rows())
                .filteredOn(OpenLoopMetrics::isOpenLoop)
                .isNotEmpty()
                .allSatisfy(row -> {
                    final MetricValue table = RowMetrics.value(row, Metrics.P99);
                    assertThat(new CurveCharts().points(row, "response", true))
                            .filteredOn(point -> point.x() == 99 && point.kind() == PointKind.VALID)
                            .hasSize(table.isUncertain() ? 0 : 1)
                            .allSatisfy(point -> assertThat(point.y()).isCloseTo(table.value(), withinPercentage(0.2)));
                });
    }

    @Test
    void shouldReachTheMaximumOfEachRow(@TempDir Path folder) {
        final Run run = RunReader.read(new RunFolderBuilder(folder)
                .transport("fast", "spinning")
                .transport("slow", "spinning")
                .closed(0, "fast", "32", "[[9000, 19000], [50000, 1000]]")
                .closed(0, "slow", "32", "[[8000, 144], [90000000, 6]]")
                .write());
        final RunEvaluation evaluation = RunEvaluation.of(run);

        final Chart chart = new CurveCharts()
                .charts(evaluation, run.rows(), new Palette(List.of(evaluation)))
                .get(0);

        assertThat(chart.series())
                .map(line -> line.points().get(line.points().size() - 1))
                .extracting(ChartPoint::x, point -> Math.round(point.y()), ChartPoint::kind)
                .containsExactly(
                        tuple(100 - 100.0 / 20_001, 50_000L, PointKind.UNCERTAIN),
                        tuple(99.99, 90_000_000L, PointKind.UNCERTAIN));
        assertThat(chart.caption()).contains("Dotted").doesNotContain("cross");
    }

    @Test
    void shouldMergeTheForksBelowP90Too(@TempDir Path folder) {
        final Row row = RunReader.read(new RunFolderBuilder(folder)
                        .transport("tcp-nio", "spinning")
                        .closed(0, "tcp-nio", "32", "[[1000, 700]]")
                        .closed(1, "tcp-nio", "32", "[[9000, 300]]")
                        .write())
                .rows()
                .get(0);

        assertThat(RowMetrics.value(row, Metrics.P50).value()).isCloseTo(3000, withinPercentage(0.1));
        assertThat(new CurveCharts().points(row, "service", true))
                .extracting(ChartPoint::x, ChartPoint::y)
                .contains(tuple(50.0, 1000.0), tuple(70.0, 1000.0), tuple(80.0, 9000.0));
    }

    @Test
    void shouldShowTheWorstTailOfTheQuickRun() {
        final Chart openLoop = RunCharts.of(RunEvaluation.of(RunReader.read(Path.of("reference/quick.zip")))).stream()
                .filter(chart ->
                        chart.name().equals("percentiles") && chart.title().startsWith("Open loop"))
                .findFirst()
                .orElseThrow();

        assertThat(Collections.max(openLoop.series(), Comparator.comparingDouble(line -> at(line, 99)))
                        .name())
                .isEqualTo("aeron-ipc");
        assertThat(Collections.min(openLoop.series(), Comparator.comparingDouble(line -> at(line, 50)))
                        .name())
                .isEqualTo("aeron-ipc");
    }

    private static double at(final ChartSeries line, final double percentile) {
        return line.points().stream()
                .filter(point -> point.x() == percentile)
                .findFirst()
                .orElseThrow()
                .y();
    }
}
