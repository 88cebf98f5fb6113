package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.CurvePoint;
import io.fizeau.results.metric.MergedPercentile;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.RowCurves;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.TuningStage;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds percentile charts: a row's value at each percentile, and the range of its forks. Not thread-safe. */
final class CurveCharts {
    static final String DESCRIPTION =
            "Line: the merged samples of all forks, whereas a table's p50 is the mean of the forks; band: min to max over forks.";

    /** A line has the percentiles that tables print, even if they only repeat its maximum. */
    private static final List<Double> TABLE_PERCENTILES = List.of(50.0, 90.0, 99.0, 99.9, 99.99);

    /** The position of a maximum whose number of samples is unknown: a decade beyond the last percentile of JMH. */
    private static final double BEYOND_JMH = 99.99999;

    /** Rows that are not compared with each other are split into charts of at most this many lines. */
    private static final int MAX_LINES = 12;

    private final Set<String> problems = new LinkedHashSet<>();

    /** Returns one line for each log that could not be read so far. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** Returns the charts of each scenario, with those of its rows that are given. */
    List<Chart> charts(final RunEvaluation evaluation, final List<Row> rows, final Palette palette) {
        final Set<RowKey> keys = rows.stream().map(Row::key).collect(Collectors.toSet());
        final List<Chart> charts = new ArrayList<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            // A screening has too many rows for one chart, and too few samples for their tails.
            if (TuningStage.SCREENING.includes(scenario.key().params())) {
                continue;
            }
            final boolean isCompared = !scenario.comparedParameter().isEmpty();
            final List<ChartSeries> lines = new ArrayList<>();
            for (final ScenarioMember member : scenario.members()) {
                if (keys.contains(member.key())) {
                    final String colour = isCompared ? palette.colour(member.name()) : Palette.nth(lines.size());
                    series(member.row(), evaluation.validity(member).isValid(), member.name(), colour)
                            .forEach(line -> lines.add(line.inRow(evaluation.rowIndex(member.key()))));
                }
            }
            final int count = isCompared ? 1 : (lines.size() - 1) / MAX_LINES + 1;
            for (int i = 0; i < count; i++) {
                charts.add(chart(
                        Phrases.joinNonEmpty(", ", scenario.fullTitle(), count > 1 ? "Part " + (i + 1) : ""),
                        lines.subList(i * lines.size() / count, (i + 1) * lines.size() / count)));
            }
        }
        return charts;
    }

    /** Returns the series of a row; empty if it has no curve. */
    Stream<ChartSeries> series(final Run run, final Row row, final String name, final String colour) {
        return series(row, Validity.of(run, row).isValid(), name, colour);
    }

    private Stream<ChartSeries> series(final Row row, final boolean isValid, final String name, final String colour) {
        final List<ChartPoint> points = points(row, primaryLatencyName(row), isValid);
        return points.isEmpty()
                ? Stream.empty()
                : Stream.of(new ChartSeries(name + (isValid ? "" : " (INVALID)"), colour, SeriesKind.MEASURED, points));
    }

    static Chart chart(final String title, final List<ChartSeries> series) {
        return new Chart(
                "percentiles",
                title.isEmpty() ? "Percentiles." : title + ": percentiles.",
                DESCRIPTION,
                new ChartAxis("percentile", AxisUnit.PERCENT, AxisScale.PERCENTILE),
                new ChartAxis("latency", AxisUnit.TIME, AxisScale.LOG),
                List.of(),
                series);
    }

    /**
     * Returns the percentiles that have a sample beyond them, and the maximum. The axis has no place for 100%, so the largest of n
     * samples is at its plotting position n / (n + 1) (W. Weibull, "A statistical theory of the strength of materials", 1939).
     */
    List<ChartPoint> points(final Row row, final String latencyName, final boolean isValid) {
        final RowCurves rowCurves =
                PercentileCurves.read(row, name -> name.equals(latencyName) || name.equals(PercentileCurves.SAMPLED));
        problems.addAll(rowCurves.problems());
        final List<CurvePoint> curve =
                rowCurves.curves().values().stream().findFirst().orElse(List.of());
        final Map<Double, ChartPoint> points = new TreeMap<>();
        for (final CurvePoint point : curve) {
            if (Percentile.isRaisedBySlices(point.percentile(), row.successfulForks())) {
                break;
            }
            final MetricValue latency = point.latency();
            if (point.percentile() == 100) {
                // All samples but one are beyond the minimum.
                final OptionalLong others = curve.get(0).tailCount();
                final double x = others.isPresent() ? 100 - 100.0 / (others.getAsLong() + 2) : BEYOND_JMH;
                points.putIfAbsent(x, ChartPoint.of(x, latency, PointKind.UNCERTAIN, "max"));
            } else if (point.tailCount().orElse(1) > 0 || TABLE_PERCENTILES.contains(point.percentile())) {
                final PointKind kind = latency.isUncertain() ? PointKind.UNCERTAIN : PointKind.of(latency, isValid);
                final String note = point.tailCount().isPresent() && point.percentile() >= MergedPercentile.MIN_PERCENT
                        ? point.tailCount().getAsLong() + " beyond"
                        : "";
                points.put(point.percentile(), ChartPoint.of(point.percentile(), latency, kind, note));
            }
        }
        return List.copyOf(points.values());
    }

    /** Returns the name of the distribution whose percentiles the row's table shows. */
    private static String primaryLatencyName(final Row row) {
        return OpenLoopMetrics.isOpenLoop(row) ? "response" : "service";
    }
}
