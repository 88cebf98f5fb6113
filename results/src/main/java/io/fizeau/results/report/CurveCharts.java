package io.fizeau.results.report;

import io.fizeau.results.compare.ComparisonDesign;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.metric.CurvePoint;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.RowCurves;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds percentile charts: a row's value at each percentile, and the range of its forks. Not thread-safe. */
final class CurveCharts {
    private static final double MEDIAN = 50;
    static final String DESCRIPTION =
            "Line: all samples from p90 on, and below that the geometric mean over forks; band: min to max over all forks."
                    + " The chart ends at the highest percentile that the run supports.";

    private final Set<String> problems = new LinkedHashSet<>();

    /** Returns one line for each log that could not be read so far. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Returns one chart per scenario, with those of its rows that are given. */
    List<Chart> charts(final RunEvaluation evaluation, final List<Row> rows, final Palette palette) {
        return evaluation.scenarios().stream()
                .map(scenario -> chart(
                        scenario.fullTitle(),
                        scenario.members().stream()
                                .filter(member -> rows.contains(member.row()))
                                .flatMap(member -> series(
                                        evaluation.run(),
                                        member.row(),
                                        hostFactor(evaluation, member),
                                        member.name(),
                                        palette.colour(member.name()))
                                        .map(line -> line.inRow(evaluation.rowIndex(member.key()))))
                                .toList()))
                .toList();
    }

    /** Returns the factor by which the table scales a row that left a sequential run before its baseline; otherwise 1. */
    static double hostFactor(final RunEvaluation evaluation, final ScenarioMember member) {
        final double factor = evaluation.value(member, Metrics.P50).value()
                / RowMetrics.value(member.row(), Metrics.P50).value();
        return evaluation.design() == ComparisonDesign.SEQUENTIAL && Double.isFinite(factor) ? factor : 1;
    }

    /** Returns the series of a row; empty if it has no curve. */
    Stream<ChartSeries> series(final Run run, final Row row, final String name, final String colour) {
        return series(run, row, 1, name, colour);
    }

    private Stream<ChartSeries> series(
            final Run run, final Row row, final double factor, final String name, final String colour) {
        final boolean isValid = Validity.of(run, row).isValid();
        final List<ChartPoint> points = points(row, primaryLatencyName(row), factor, isValid);
        return points.isEmpty()
                ? Stream.empty()
                : Stream.of(new ChartSeries(name + (isValid ? "" : " (INVALID)"), colour, SeriesKind.MEASURED, points));
    }

    static Chart chart(final String title, final List<ChartSeries> series) {
        final double end = commonEnd(series);
        return new Chart(
                "percentiles",
                title.isEmpty() ? "Percentiles." : title + ": percentiles.",
                DESCRIPTION,
                new ChartAxis("percentile", AxisUnit.PERCENT, AxisScale.PERCENTILE),
                new ChartAxis("latency", AxisUnit.TIME, AxisScale.LOG),
                List.of(),
                series.stream().map(line -> line.upTo(end)).toList());
    }

    /**
     * Returns the highest percentile that every line reaches, and that is certain in one of them. The slower row of a closed loop
     * has fewer samples. If its line ended earlier, the faster row would seem to have the worse tail.
     */
    private static double commonEnd(final List<ChartSeries> series) {
        final double reachedByAll = series.stream()
                .mapToDouble(line -> line.points().get(line.points().size() - 1).x())
                .min()
                .orElse(MEDIAN);
        final double certainInOne = series.stream()
                .flatMap(line -> line.points().stream())
                .filter(point -> point.kind() != PointKind.UNCERTAIN)
                .mapToDouble(ChartPoint::x)
                .reduce(MEDIAN, Math::max);
        return Math.min(reachedByAll, certainInOne);
    }

    /** Returns the percentiles up to the last one that has a sample beyond it; higher ones would only repeat the max. */
    List<ChartPoint> points(final Row row, final String latencyName, final double factor, final boolean isValid) {
        final RowCurves rowCurves =
                PercentileCurves.read(row, name -> name.equals(latencyName) || name.equals(PercentileCurves.SAMPLED));
        problems.addAll(rowCurves.problems());
        final List<ChartPoint> points = new ArrayList<>();
        for (final CurvePoint point :
                rowCurves.curves().values().stream().findFirst().orElse(List.of())) {
            final MetricValue latency = point.latency();
            final PointKind kind = latency.isUncertain() ? PointKind.UNCERTAIN : PointKind.of(latency, isValid);
            if (point.percentile() <= MEDIAN || point.tailCount() > 0) {
                points.add(
                        latency.isMerged()
                                ? ChartPoint.of(point.percentile(), latency, kind, point.tailCount() + " beyond")
                                : ChartPoint.of(point.percentile(), latency, kind, "")
                                        .times(factor));
            }
        }
        return points;
    }

    /** Returns the name of the distribution whose percentiles the row's table shows. */
    private static String primaryLatencyName(final Row row) {
        return OpenLoopMetrics.isOpenLoop(row) ? "response" : "service";
    }
}
