package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.StoredRuns;
import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.table.ProvisionalText;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepPoint;
import io.fizeau.results.table.SweepTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The progress line and the charts show the value of the table. {@code CsvExportTest} checks the export. */
class OneValueTest {
    @TempDir
    Path folder;

    static List<SuiteDescriptor> suites() {
        return StoredSuites.ALL;
    }

    @ParameterizedTest
    @MethodSource("suites")
    void shouldReportTheValueOfTheTableAfterAFork(SuiteDescriptor suite) {
        Path run = new SuiteRunBuilder(folder).rounds(1).row(suite, Map.of(), 1).write();

        Run read = RunReader.read(run);
        assertThat(ProvisionalText.scenarioLines(read, 0))
                .singleElement()
                .asString()
                .contains(
                        suite.title(),
                        RowMetrics.value(
                                        read.rows().get(0),
                                        suite.primaryMetrics().get(0))
                                .text());
    }

    @Test
    void shouldPlotTheP50OfTheTableInEveryPercentileChart() throws IOException {
        int checkedCount = 0;
        for (Path path : StoredRuns.all()) {
            RunEvaluation evaluation = RunEvaluation.of(RunReader.read(path));
            for (Scenario scenario : evaluation.scenarios()) {
                for (ScenarioMember member : scenario.members()) {
                    checkedCount += checkP50(evaluation, member);
                }
            }
        }
        assertThat(checkedCount).isGreaterThan(50);
    }

    private static int checkP50(RunEvaluation evaluation, ScenarioMember member) {
        Row row = member.row();
        MetricValue table = evaluation.value(member, Metrics.P50);
        List<ChartPoint> medians = new CurveCharts()
                        .points(
                                row,
                                OpenLoopMetrics.isOpenLoop(row) ? "response" : "service",
                                true)
                        .stream()
                        .filter(point -> point.x() == 50 && table.isPresent())
                        .toList();
        medians.forEach(point -> assertThat(point.y())
                .as("%s in %s", row.key(), evaluation.run().name())
                .isCloseTo(table.value(), withinPercentage(0.2)));
        return medians.size();
    }

    @Test
    void shouldPlotAllForksOfAnOverloadedRate() {
        Run run = RunReader.read(Path.of("reference/sweep.zip"));
        int overloadedCount = 0;
        for (SweepCurve curve : SweepTable.of(run).curves()) {
            for (SweepPoint point : curve.points()) {
                assertThat(point.p99Ns().forks().count()).isEqualTo(point.forkCount());
                overloadedCount += point.p99Ns().isLowerBound() && point.sustainedCount() > 0 ? 1 : 0;
            }
        }
        assertThat(overloadedCount).isPositive();
    }

    @Test
    void shouldMarkEveryRateThatWasNotSustained() {
        RunEvaluation evaluation = RunEvaluation.of(RunReader.read(Path.of("reference/sweep.zip")));

        assertThat(LoadCharts.of(evaluation, new Palette(List.of(evaluation))))
                .flatMap(Chart::series)
                .flatMap(ChartSeries::points)
                .filteredOn(point -> point.note().startsWith("sustained in"))
                .extracting(ChartPoint::kind)
                .containsOnly(PointKind.UNSUSTAINED, PointKind.INVALID);
    }
}
