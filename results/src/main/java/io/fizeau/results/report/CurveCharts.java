package io.fizeau.results.report;

import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.Percentile;
import io.fizeau.results.metric.PercentileCurves;
import io.fizeau.results.metric.PercentileCurves.ForkCurve;
import io.fizeau.results.metric.PercentileCurves.Point;
import io.fizeau.results.metric.PercentileCurves.RowCurves;
import io.fizeau.results.report.Chart.Axis;
import io.fizeau.results.report.Chart.Line;
import io.fizeau.results.report.Chart.Mark;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Percentile curves: of each row the median over its forks at each percentile, and a band from the least fork to the greatest. One thread. */
final class CurveCharts {
    private static final double TAIL = 90;
    static final String ABOUT =
            "Raw latency. Line: median over forks at each percentile; band: from the least fork to the greatest. Every fork"
                    + " counts everywhere. A line ends where fewer than half of the forks have ten messages beyond.";

    private final Set<String> problems = new LinkedHashSet<>();

    /** What could not be read of the rows that were asked for, one line each. */
    List<String> problems() {
        return List.copyOf(problems);
    }

    /** A chart for each group that has curves. */
    List<Chart> of(final Run run, final List<Row> rows) {
        return RowGroup.of(run, rows).stream()
                .map(group -> chart(
                        group.title(),
                        group.rows().stream()
                                .flatMap(row -> line(run, row, group.name(row), group.colour(row)))
                                .toList()))
                .toList();
    }

    /** The line of a row, if it has a curve. */
    Stream<Line> line(final Run run, final Row row, final String name, final String colour) {
        final boolean isValid = Validity.of(run, row).isValid();
        final List<Mark> marks = marks(run, row, latency(row), isValid);
        return marks.isEmpty()
                ? Stream.empty()
                : Stream.of(new Line(name + (isValid ? "" : " (INVALID)"), colour, Line.Kind.MEASURED, marks));
    }

    static Chart chart(final String title, final List<Line> lines) {
        return new Chart(
                title + ": percentiles.",
                ABOUT,
                new Axis("percentile", Axis.Unit.PERCENT, Axis.Scale.PERCENTILE),
                new Axis("raw latency", Axis.Unit.TIME, Axis.Scale.LOG),
                List.of(),
                lines);
    }

    /** The percentiles that at least half of the forks tell for certain; each over all forks, so that no band falls. */
    List<Mark> marks(final Run run, final Row row, final String latency, final boolean isValid) {
        final RowCurves read =
                PercentileCurves.read(run, row, name -> name.equals(latency) || name.equals(PercentileCurves.SAMPLED));
        problems.addAll(read.problems());
        final List<ForkCurve> curves = read.curves();
        final List<Mark> marks = new ArrayList<>();
        for (final double percentile : PercentileCurves.GRID) {
            final List<Point> points = curves.stream()
                    .flatMap(curve -> curve.points().stream())
                    .filter(point -> point.percentile() == percentile)
                    .toList();
            final long certain =
                    points.stream().filter(point -> !point.isUncertain()).count();
            if (!points.isEmpty() && 2 * certain >= points.size()) {
                marks.add(new Mark(
                        percentile,
                        Summary.of(points.stream().mapToDouble(Point::valueNs).toArray()),
                        isValid,
                        percentile < TAIL ? "" : support(points, certain) + uncertainty(row, latency, percentile)));
            }
        }
        return marks;
    }

    /** What a tail stands on: the number of messages beyond in the fork that has fewest, and how many forks have too few. */
    private static String support(final List<Point> points, final long certain) {
        final long beyond = points.stream().mapToLong(Point::beyond).min().orElse(0);
        return beyond + " beyond"
                + (certain < points.size()
                        ? ", uncertain in " + (points.size() - certain) + " of "
                                + Figures.counted(points.size(), "fork")
                        : "");
    }

    /** Repeats the table's mark, which also accounts for episodes and schedule lag. */
    private static String uncertainty(final Row row, final String latency, final double percentile) {
        final String point =
                "p" + BigDecimal.valueOf(percentile).stripTrailingZeros().toPlainString();
        final Percentile shown =
                latency.equals(latency(row)) ? Percentile.of(row, point) : new Percentile(latency, point);
        return Metrics.PERCENTILES.contains(point)
                        && ForkMetrics.over(row, shown).isMedianUncertain()
                ? ", uncertain (~)"
                : "";
    }

    /** Returns the name of the distribution whose percentiles the row's table shows. */
    private static String latency(final Row row) {
        return OpenLoopMetrics.isOpenLoop(row) ? "response" : "service";
    }
}
