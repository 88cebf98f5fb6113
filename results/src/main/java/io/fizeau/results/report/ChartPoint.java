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
 * @param valid false if the result is invalid.
 * @param note a short annotation; may be empty.
 */
record ChartPoint(double x, double y, double min, double max, boolean valid, String note) {
    /** Returns a point without a range. */
    static ChartPoint at(final double x, final double y) {
        return new ChartPoint(x, y, y, y, true, "");
    }

    /** Returns the point of a row. An uncertain percentile is a gap, and the note of a lower bound says so. */
    static ChartPoint of(final double x, final MetricValue value, final boolean isValid, final String note) {
        if (value.isUncertain() && !value.isLowerBound()) {
            return at(x, Double.NaN);
        }
        return new ChartPoint(
                x,
                value.value(),
                value.forks().min(),
                value.forks().max(),
                isValid,
                Document.joinNonEmpty("; ", note, value.isLowerBound() ? "lower bound (>=)" : ""));
    }

    /** Returns a copy in another unit of the y axis. */
    ChartPoint times(final double factor) {
        return new ChartPoint(x, factor * y, factor * min, factor * max, valid, note);
    }
}
