package io.fizeau.results.report;

import io.fizeau.results.suite.Metric;
import java.util.List;

/**
 * A data series of a chart.
 *
 * @param name the legend label; empty for none. Series of equal names share an entry.
 * @param colour {@code #rrggbb}.
 * @param metric the ID of the row metric that y shows; empty if it shows something else.
 * @param points in ascending order of x.
 * @param mayCoincide whether other lines often have the same values, so that each needs its own dash pattern.
 */
public record ChartSeries(
        String name, String colour, SeriesKind kind, String metric, List<ChartPoint> points, boolean mayCoincide) {
    ChartSeries(final String name, final String colour, final SeriesKind kind, final List<ChartPoint> points) {
        this(name, colour, kind, "", points, false);
    }

    /** Returns a copy that declares its y values to be those of a metric in the tables. */
    ChartSeries withMetric(final Metric shown) {
        return new ChartSeries(name, colour, kind, shown.id(), points, mayCoincide);
    }

    /** Returns a copy that may coincide with other lines. */
    ChartSeries coinciding() {
        return new ChartSeries(name, colour, kind, metric, points, true);
    }

    /** Returns a copy whose points all belong to one row. */
    ChartSeries inRow(final int row) {
        return new ChartSeries(
                name,
                colour,
                kind,
                metric,
                points.stream().map(point -> point.inRow(row)).toList(),
                mayCoincide);
    }
}
