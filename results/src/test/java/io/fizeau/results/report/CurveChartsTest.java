package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.table.RunTable;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class CurveChartsTest {
    @Test
    void shouldAgreeWithTheTable() {
        final Run run = RunReader.read(Path.of("reference/quick"));
        assertThat(RunTable.of(run).openLoop()).isNotEmpty().allSatisfy(line -> {
            final Summary table = line.value("p99Ns");
            final Chart.Mark chart = new CurveCharts()
                    .marks(run, run.row(line.key()).orElseThrow(), "response", true).stream()
                            .filter(mark -> mark.x() == 99)
                            .findFirst()
                            .orElseThrow();
            assertThat(chart.y().median()).isCloseTo(table.median(), withinPercentage(0.2));
            assertThat(chart.note().contains("~")).isEqualTo(table.isMedianUncertain());
        });
    }
}
