package io.fizeau.results.report;

import java.util.List;

/**
 * A data series of a chart, drawn as a line with a min-max band.
 *
 * @param name the legend label.
 * @param colour {@code #rrggbb}.
 * @param points in ascending order of x.
 */
record ChartSeries(String name, String colour, SeriesKind kind, List<ChartPoint> points) {
    /** Returns a copy without the points beyond a position. */
    ChartSeries upTo(final double maxX) {
        return new ChartSeries(
                name,
                colour,
                kind,
                points.stream().filter(point -> point.x() <= maxX).toList());
    }
}
