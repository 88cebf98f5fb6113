package io.fizeau.results.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.fizeau.results.StoredSuites;
import io.fizeau.results.SuiteRunBuilder;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.document.Csv;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunReader;
import io.fizeau.results.suite.SuiteDescriptor;
import io.fizeau.results.table.ProvisionalText;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepPoint;
import io.fizeau.results.table.SweepTable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    @ParameterizedTest
    @MethodSource("io.fizeau.results.StoredRuns#all")
    void shouldPlotTheValuesOfTheTables(Path path) {
        RunEvaluation evaluation = RunEvaluation.of(RunReader.read(path));
        int checkedCount = 0;
        for (Chart chart : RunCharts.of(evaluation)) {
            for (ChartSeries series : chart.series()) {
                for (ChartPoint point : series.points()) {
                    Optional<MetricValue> table = tableValue(evaluation, chart, series, point);
                    table.ifPresent(value -> assertThat(point.y())
                            .as("%s %s, %s", chart.title(), series.name(), point)
                            .isCloseTo(value.value() * ChartAxis.factor(value.metric()), withinPercentage(1e-6)));
                    checkedCount += table.isPresent() ? 1 : 0;
                }
            }
        }
        assertThat(checkedCount).isPositive();
    }

    /** A percentile curve has the values of the tables from p90 on. */
    private static Optional<MetricValue> tableValue(
            RunEvaluation evaluation, Chart chart, ChartSeries series, ChartPoint point) {
        String id = series.metric();
        if (chart.x().scale() == AxisScale.PERCENTILE && point.x() >= 90) {
            id = point.note().startsWith("max") ? "max" : "p" + Csv.number(point.x());
        }
        if (id.isEmpty() || point.row() == ChartPoint.NO_ROW) {
            return Optional.empty();
        }
        Row row = evaluation.run().rows().get(point.row());
        return RowMetrics.find(row, id)
                .map(metric -> evaluation.value(evaluation.scenario(row.key()).member(row.key()), metric.metric()));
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
                .containsOnly(PointKind.UNSUSTAINED);
    }
}
