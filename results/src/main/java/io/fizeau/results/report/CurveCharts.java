package io.fizeau.results.report;

import io.fizeau.results.compare.ComparisonDesign;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.CurvePoint;
import io.fizeau.results.metric.ForkCurve;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.RowCurves;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Builds percentile charts: the geometric mean over a row's forks at each percentile, with a min-max band. Not thread-safe. */
final class CurveCharts {
    private static final double MEDIAN = 50;
    private static final double MIN_TAIL_PERCENTILE = 90;
    private static final Metric LATENCY = Metric.lowerIsBetter("latency", "latency", "ns");
    static final String DESCRIPTION =
            "Line: geometric mean over forks at each percentile; band: min to max over all forks."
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
                                        palette.colour(member.name())))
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
        final List<ChartPoint> points = points(run, row, primaryLatencyName(row), factor, isValid);
        return points.isEmpty()
                ? Stream.empty()
                : Stream.of(new ChartSeries(name + (isValid ? "" : " (INVALID)"), colour, SeriesKind.MEASURED, points));
    }

    static Chart chart(final String title, final List<ChartSeries> series) {
        final double end = commonEnd(series);
        return new Chart(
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

    /**
     * Returns the percentiles up to the last one beyond which half of the forks have a sample; higher ones would only repeat the
     * max. A point is certain if the tables say so and half of the forks have enough samples. Each point aggregates all forks, so
     * the band is monotonic.
     */
    List<ChartPoint> points(
            final Run run, final Row row, final String latencyName, final double factor, final boolean isValid) {
        final RowCurves rowCurves = PercentileCurves.read(
                run, row, name -> name.equals(latencyName) || name.equals(PercentileCurves.SAMPLED));
        problems.addAll(rowCurves.problems());
        final List<ForkCurve> curves = rowCurves.curves();
        final List<ChartPoint> points = new ArrayList<>();
        final PointKind certainKind = isValid ? PointKind.VALID : PointKind.INVALID;
        final double highest = PercentileCurves.highestCertainPercentile(row, latencyName);
        for (final double percentile : PercentileCurves.PERCENTILES) {
            final List<CurvePoint> curvePoints = curves.stream()
                    .flatMap(curve -> curve.points().stream())
                    .filter(point -> point.percentile() == percentile)
                    .toList();
            final long certainCount =
                    curvePoints.stream().filter(point -> !point.isUncertain()).count();
            final long reachedCount =
                    curvePoints.stream().filter(point -> point.tailCount() > 0).count();
            final boolean isCertain = percentile <= highest && 2 * certainCount >= curvePoints.size();
            if (!curvePoints.isEmpty() && (percentile <= MEDIAN || 2 * reachedCount >= curvePoints.size())) {
                points.add(ChartPoint.of(
                        percentile,
                        MetricValue.of(
                                LATENCY,
                                curvePoints.stream()
                                        .mapToDouble(point -> factor * point.valueNs())
                                        .toArray()),
                        isCertain ? certainKind : PointKind.UNCERTAIN,
                        percentile < MIN_TAIL_PERCENTILE ? "" : describeTailSamples(curvePoints, certainCount)));
            }
        }
        return points;
    }

    /** Describes the minimum number of samples beyond a percentile, and in how many forks it is uncertain. */
    private static String describeTailSamples(final List<CurvePoint> curvePoints, final long certainCount) {
        final long minTailCount =
                curvePoints.stream().mapToLong(CurvePoint::tailCount).min().orElse(0);
        return minTailCount + " beyond"
                + (certainCount < curvePoints.size()
                        ? ", uncertain in " + (curvePoints.size() - certainCount) + " of "
                                + NumberFormats.pluralize(curvePoints.size(), "fork")
                        : "");
    }

    /** Returns the name of the distribution whose percentiles the row's table shows. */
    private static String primaryLatencyName(final Row row) {
        return OpenLoopMetrics.isOpenLoop(row) ? "response" : "service";
    }
}
