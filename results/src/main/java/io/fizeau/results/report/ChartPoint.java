package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.suite.Metric;

/**
 * One point of a {@link ChartSeries}.
 *
 * @param x in the unit of the x axis.
 * @param y the value that the tables print, in the unit of the y axis; NaN for a gap in the line.
 * @param min the lower end of the band or error bar; unless the caption says otherwise, the lowest value of any fork.
 * @param max the upper end.
 * @param note a short annotation, which a horizontal chart prints; may be empty.
 * @param row the index in {@link io.fizeau.results.run.Run#rows()}, or -1 if the point belongs to no single row.
 */
public record ChartPoint(double x, double y, double min, double max, PointKind kind, String note, int row) {
    static final int NO_ROW = -1;

    ChartPoint(
            final double x,
            final double y,
            final double min,
            final double max,
            final PointKind kind,
            final String note) {
        this(x, y, min, max, kind, note, NO_ROW);
    }

    /** Returns the table's value of a row, in the unit of {@link ChartAxis#of}. */
    static ChartPoint of(
            final double x, final RunEvaluation evaluation, final ScenarioMember member, final Metric metric) {
        return of(
                        x,
                        evaluation.value(member, metric),
                        evaluation.validity(member).isValid(),
                        "")
                .times(ChartAxis.factor(metric))
                .inRow(evaluation.rowIndex(member.key()));
    }

    /** Returns the table's value of a row's model. It has no range, and holds whether or not the measurement is valid. */
    static ChartPoint ofModel(
            final double x, final RunEvaluation evaluation, final ScenarioMember member, final Metric model) {
        return at(x, evaluation.value(member, model).value())
                .times(ChartAxis.factor(model))
                .inRow(evaluation.rowIndex(member.key()));
    }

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
                Phrases.joinNonEmpty("; ", note, value.isLowerBound() ? "lower bound (>=)" : ""));
    }

    /** Returns a copy in another unit of the y axis. */
    ChartPoint times(final double factor) {
        return new ChartPoint(x, factor * y, factor * min, factor * max, kind, note, row);
    }

    ChartPoint inRow(final int index) {
        return new ChartPoint(x, y, min, max, kind, note, index);
    }

    ChartPoint withNote(final String text) {
        return new ChartPoint(x, y, min, max, kind, text, row);
    }
}
