package io.fizeau.results.suite;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.List;
import java.util.Objects;

/**
 * A column of a suite's table. Its metrics also appear in CSV and JSON. A column without any value is omitted.
 *
 * @param metrics at least one; a cell separates their values with slashes.
 * @param abridged whether the abridged table has the column too. Such columns replace its CPU time.
 * @param table the title of a further table that has this column, and only the rows with a value; empty for the main table.
 */
public record SuiteColumn(
        String heading,
        List<Metric> metrics,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean abridged,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @JsonSetter(nulls = Nulls.AS_EMPTY)
        String table) {
    /** The CPU time per message of client and server. */
    public static final SuiteColumn CPU = of("CPU/msg", Metrics.CLIENT_CPU, Metrics.SERVER_CPU);

    /** The allocation per message of client and server. */
    public static final SuiteColumn ALLOCATION = of("alloc/msg", Metrics.CLIENT_ALLOCATION, Metrics.SERVER_ALLOCATION);

    /** Copies the list and rejects an empty one. */
    public SuiteColumn {
        Objects.requireNonNull(heading, "heading");
        if (metrics.isEmpty()) {
            throw new IllegalArgumentException("column '" + heading + "' has no metric");
        }
        metrics = List.copyOf(metrics);
    }

    /** Creates a column. */
    public static SuiteColumn of(final String heading, final Metric... metrics) {
        return new SuiteColumn(heading, List.of(metrics), false, "");
    }

    /** Returns a copy that the abridged table has too. */
    public SuiteColumn inAbridgedTable() {
        return new SuiteColumn(heading, metrics, true, table);
    }

    /** Returns a copy that belongs to a further table, in both the abridged and the full output. */
    public SuiteColumn inTable(final String title) {
        return new SuiteColumn(heading, metrics, true, title);
    }

    /** Creates a column that is headed by the label of its metric. */
    public static SuiteColumn of(final Metric metric) {
        return of(metric.label(), metric);
    }
}
