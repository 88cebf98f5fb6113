package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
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
                    final MetricValue table = RowMetrics.value(row, Metrics.P99);
                    assertThat(new CurveCharts().points(run, row, "response", 1, true))
                            .filteredOn(point -> point.x() == 99)
                            .hasSize(table.isUncertain() ? 0 : 1)
                            .allSatisfy(point -> assertThat(point.y()).isCloseTo(table.value(), withinPercentage(0.2)));
                });
    }
}
