package io.fizeau.results.report;

import io.fizeau.results.document.Document;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.Stream;

/**
 * A line chart.
 *
 * @param description a short explanation for the caption; may be empty.
 * @param categories the categories of the x axis; empty if it is numeric.
 * @param series in legend order, at least one.
 */
record Chart(
        String title, String description, ChartAxis x, ChartAxis y, List<String> categories, List<ChartSeries> series) {
    /** Returns whether any point has a value. */
    boolean isDrawable() {
        return points().findAny().isPresent();
    }

    /** Returns the description, and the meaning of the special points that the chart has. */
    String caption() {
        final String crosses = Document.joinNonEmpty(
                " or ",
                has(PointKind.INVALID) ? "an invalid row" : "",
                has(PointKind.UNSUSTAINED) ? "a rate that was not sustained" : "");
        return Document.joinNonEmpty(
                " ",
                description,
                has(PointKind.UNCERTAIN) ? "A hollow point is an uncertain percentile." : "",
                crosses.isEmpty() ? "" : "A cross marks " + crosses + '.');
    }

    /** Returns the charts with a common range of their logarithmic y axes, so that equal heights are equal values. */
    static List<Chart> onOneScale(final List<Chart> charts) {
        final DoubleSummaryStatistics range = charts.stream()
                .flatMap(Chart::points)
                .mapToDouble(ChartPoint::y)
                .filter(value -> value > 0)
                .summaryStatistics();
        return range.getCount() == 0
                ? charts
                : charts.stream()
                        .map(chart -> chart.covering(List.of(range.getMin(), range.getMax())))
                        .toList();
    }

    private Chart covering(final List<Double> values) {
        return new Chart(
                title, description, x, new ChartAxis(y.label(), y.unit(), y.scale(), values), categories, series);
    }

    private boolean has(final PointKind kind) {
        return points().anyMatch(point -> point.kind() == kind);
    }

    private Stream<ChartPoint> points() {
        return series.stream().flatMap(line -> line.points().stream()).filter(point -> Double.isFinite(point.y()));
    }
}
