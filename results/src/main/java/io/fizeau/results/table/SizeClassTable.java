package io.fizeau.results.table;

import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SizeClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The latency per size class: a heading for each scenario, and a line for each class and row. Not thread-safe. */
final class SizeClassTable {
    private final Grid grid = new Grid(
            GridColumn.left("Size class"),
            GridColumn.left(""),
            GridColumn.right("msgs/fork"),
            GridColumn.right("p50"),
            GridColumn.right("p99"),
            GridColumn.right("max"),
            GridColumn.left(""));

    /** A row in the table. */
    record NamedRow(String name, Row row, boolean isValid) {}

    /** Adds the rows of a scenario, if they have size classes. */
    void add(final String heading, final List<NamedRow> rows) {
        final List<List<String>> lines = new ArrayList<>();
        for (final SizeClass sizeClass : SizeClass.values()) {
            rows.stream()
                    .filter(row -> row.row().suite().isPresent())
                    .filter(row -> RowMetrics.find(
                                    row.row(), sizeClass.messages().id())
                            .isPresent())
                    .forEach(row -> lines.add(line(sizeClass, row)));
        }
        if (!lines.isEmpty()) {
            grid.addHeading(heading);
            lines.forEach(grid::add);
        }
    }

    /** Returns the table, or empty if no row has size classes. */
    Optional<DocumentTable> table() {
        return grid.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(new DocumentTable(
                        "",
                        grid,
                        List.of(new LabeledText(
                                "classes",
                                "By the larger of request and response. Small messages with the tail latency of large"
                                        + " ones indicate head-of-line blocking."))));
    }

    private static List<String> line(final SizeClass sizeClass, final NamedRow row) {
        final Stream<Metric> metrics = Stream.concat(
                Stream.of(sizeClass.messages()), Stream.of("p50", "p99", "max").map(sizeClass::percentile));
        final List<String> cells = new ArrayList<>(List.of(sizeClass.label(), row.name()));
        metrics.forEach(metric -> cells.add(RowMetrics.value(row.row(), metric).text()));
        cells.add(row.isValid() ? "" : "invalid");
        return cells;
    }
}
