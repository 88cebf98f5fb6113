package io.fizeau.results.report;

import io.fizeau.results.document.Phrases;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The description of a chart, from which a renderer draws it without computing anything. Its texts come from a run, and are
 * untrusted. Immutable.
 *
 * @param name the kind of chart, such as {@code timeline}; several charts of a run may share it.
 * @param description a short explanation for the caption; may be empty.
 * @param categories the categories of the x axis; empty if it is numeric. An x value is then an index, and its fraction an offset
 *     within the category.
 * @param series in legend order.
 * @param isHorizontal whether the categories run downwards and y to the right, which suits long names.
 * @param below a further panel with the same x axis.
 */
public record Chart(
        String name,
        String title,
        String description,
        ChartAxis x,
        ChartAxis y,
        List<String> categories,
        List<ChartSeries> series,
        boolean isHorizontal,
        Optional<Chart> below) {
    Chart(
            final String name,
            final String title,
            final String description,
            final ChartAxis x,
            final ChartAxis y,
            final List<String> categories,
            final List<ChartSeries> series) {
        this(name, title, description, x, y, categories, series, false, Optional.empty());
    }

    /**
     * Returns a new JSON object with {@code name}, {@code title}, {@code caption}, the axes {@code x} and {@code y}, the categories
     * as {@code names}, {@code horizontal} if true, the series as {@code lines}, and any panel as {@code below}.
     *
     * <p>Each of a line's {@code marks} is {@code [x, y, min, max, kind, note, row]}, and may be cut short: {@code [x]} is a gap,
     * and {@code [x, y]} a plain valid value. If all marks belong to one row, the line has the {@code row} instead. The values of y
     * have five significant digits. A mark's kind is 0 for invalid, 1 for valid, 2 for uncertain, and 3 for not sustained.
     *
     * <p>An axis has a {@code label}, a {@code unit} and a {@code scale}. A line has a {@code name}, a {@code colour}, a {@code style}
     * and a {@link SeriesKind kind}.
     */
    public ObjectNode toJson() {
        return ChartJson.of(this);
    }

    /** Returns a horizontal copy of a chart with categories. */
    Chart horizontal() {
        return new Chart(name, title, description, x, y, categories, series, true, below);
    }

    Chart withoutPanel() {
        return new Chart(name, title, description, x, y, categories, series, isHorizontal, Optional.empty());
    }

    /** Returns a copy with a panel below it. */
    Chart above(final Chart panel) {
        return new Chart(name, title, description, x, y, categories, series, isHorizontal, Optional.of(panel));
    }

    /** Returns whether any point has a value. */
    boolean isDrawable() {
        return series.stream()
                .filter(line -> line.kind() != SeriesKind.REFERENCE)
                .flatMap(line -> line.points().stream())
                .anyMatch(point -> Double.isFinite(point.y()));
    }

    /** Returns the description, and the meaning of the special points that the chart has. */
    String caption() {
        final String crosses = Phrases.joinNonEmpty(
                " or ",
                has(PointKind.INVALID) ? "an invalid row" : "",
                has(PointKind.UNSUSTAINED) ? "a rate that was not sustained" : "");
        final String uncertain =
                x.scale() == AxisScale.PERCENTILE ? "Dotted: uncertain." : "A hollow point is an uncertain percentile.";
        return Phrases.joinNonEmpty(
                " ",
                description,
                has(PointKind.UNCERTAIN) ? uncertain : "",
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
        return new Chart(name, title, description, x, y.covering(values), categories, series, isHorizontal, below);
    }

    private boolean has(final PointKind kind) {
        return points().anyMatch(point -> point.kind() == kind);
    }

    private Stream<ChartPoint> points() {
        return series.stream().flatMap(line -> line.points().stream()).filter(point -> Double.isFinite(point.y()));
    }
}
