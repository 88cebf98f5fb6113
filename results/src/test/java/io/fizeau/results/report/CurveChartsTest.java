package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.RunFolderBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Path;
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
    void shouldShowTheUncertainTailOfTheSlowerRowAndEndBothLinesTogether(@TempDir Path folder) {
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
                .containsExactly(tuple(99.0, 50_000L, PointKind.VALID), tuple(99.0, 90_000_000L, PointKind.UNCERTAIN));
        assertThat(chart.caption()).contains("hollow").doesNotContain("cross");
    }
}
