package io.fizeau.results.report;

import io.fizeau.results.document.Document;
import io.fizeau.results.metric.MetricValue;

/**
 * One point of a {@link ChartSeries}.
 *
 * @param x in the unit of the x axis.
 * @param y the value that the tables print, in the unit of the y axis; NaN for a gap in the line.
 * @param min the lowest value of any fork.
 * @param max the highest value of any fork.
 * @param note a short annotation; may be empty.
 */
record ChartPoint(double x, double y, double min, double max, PointKind kind, String note) {
    /** Returns a point without a range. */
    static ChartPoint at(final double x, final double y) {
        return new ChartPoint(x, y, y, y, PointKind.VALID, "");
    }

    /** Returns the point of a row. The note of a lower bound says so. */
    static ChartPoint of(final double x, final MetricValue value, final boolean isValid, final String note) {
        return of(x, value, PointKind.of(value, isValid), note);
    }

    static ChartPoint of(final double x, final MetricValue value, final PointKind kind, final String note) {
        return new ChartPoint(
                x,
                value.value(),
                value.forks().min(),
                value.forks().max(),
                kind,
                Document.joinNonEmpty("; ", note, value.isLowerBound() ? "lower bound (>=)" : ""));
    }

    /** Returns a copy in another unit of the y axis. */
    ChartPoint times(final double factor) {
        return new ChartPoint(x, factor * y, factor * min, factor * max, kind, note);
    }
}
