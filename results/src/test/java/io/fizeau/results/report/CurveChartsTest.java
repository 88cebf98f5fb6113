package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CurveChartsTest {
    @Test
    void shouldAgreeWithTheTable() {
        final Run run = RunReader.read(Path.of("src/test/runs/quick"));
        assertThat(run.rows())
                .filteredOn(OpenLoopMetrics::isOpenLoop)
                .isNotEmpty()
                .allSatisfy(row -> {
                    final Summary table = RowMetrics.value(row, Metrics.P99).forks();
                    final ChartPoint chart = new CurveCharts()
                            .points(run, row, "response", true).stream()
                                    .filter(mark -> mark.x() == 99)
                                    .findFirst()
                                    .orElseThrow();
                    assertThat(chart.y().median()).isCloseTo(table.median(), withinPercentage(0.2));
                    assertThat(chart.note().contains("~")).isEqualTo(table.isMedianUncertain());
                });
    }
}
