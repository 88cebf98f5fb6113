package io.fizeau.results.report;

import java.util.List;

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
        return series.stream().flatMap(line -> line.points().stream()).anyMatch(point -> Double.isFinite(point.y()));
    }
}
