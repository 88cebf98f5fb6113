package io.fizeau.results.store;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Receives a query result row by row. */
public interface QueryResultHandler {
    /** Receives the column names, before any row. */
    void onColumns(List<String> names);

    /** Receives DuckDB's name for the type of each column, after the names and before any row. */
    default void onTypes(final List<String> types) {}

    /**
     * Receives one row.
     *
     * @param values the JDBC value of each column; null for SQL NULL.
     */
    void onRow(List<@Nullable Object> values);
}
