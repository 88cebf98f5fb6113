package io.fizeau.results.suite;

import java.util.List;
import java.util.Objects;

/**
 * A column of a suite's table. Its metrics also appear in CSV and JSON. A column without any value is omitted.
 *
 * @param metrics at least one; a cell separates their values with slashes.
 */
public record Column(String heading, List<Metric> metrics) {
    /** The CPU time per message of client and server. */
    public static final Column CPU = of("CPU/msg", Metrics.CLIENT_CPU, Metrics.SERVER_CPU);

    /** The allocation per message of client and server. */
    public static final Column ALLOCATION = of("alloc/msg", Metrics.CLIENT_ALLOCATION, Metrics.SERVER_ALLOCATION);

    /** Copies the list and rejects an empty one. */
    public Column {
        Objects.requireNonNull(heading, "heading");
        if (metrics.isEmpty()) {
            throw new IllegalArgumentException("column '" + heading + "' has no metric");
        }
        metrics = List.copyOf(metrics);
    }

    /** Creates a column. */
    public static Column of(final String heading, final Metric... metrics) {
        return new Column(heading, List.of(metrics));
    }

    /** Creates a column that is headed by the label of its metric. */
    public static Column of(final Metric metric) {
        return of(metric.label(), metric);
    }
}
