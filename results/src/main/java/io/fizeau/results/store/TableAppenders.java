package io.fizeau.results.store;

import io.fizeau.results.run.ResultsException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.duckdb.DuckDBAppender;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** Buffers records in in-memory DuckDB tables until they are written to Parquet. Not thread-safe. */
final class TableAppenders implements RecordSink, AutoCloseable {
    private final DuckDb duckDb;
    private final Map<StoreTable, DuckDBAppender> appenders = new EnumMap<>(StoreTable.class);
    private long recordCount;

    TableAppenders(final DuckDb duckDb) {
        this.duckDb = duckDb;
        clear();
    }

    /** Returns the number of buffered records. */
    long recordCount() {
        return recordCount;
    }

    /** Flushes the appenders, making the records visible to SQL until {@link #clear}. */
    void finish() {
        try {
            for (final DuckDBAppender appender : appenders.values()) {
                appender.close();
            }
        } catch (final SQLException e) {
            throw new ResultsException(DuckDb.message(e));
        }
        appenders.clear();
    }

    /** Recreates the tables empty. */
    void clear() {
        finish();
        recordCount = 0;
        try {
            final DuckDBConnection connection = duckDb.connection().unwrap(DuckDBConnection.class);
            for (final StoreTable table : StoreTable.values()) {
                duckDb.execute("CREATE OR REPLACE TABLE " + table.label() + " (" + table.definition() + ')');
                appenders.put(table, connection.createAppender(DuckDBConnection.DEFAULT_SCHEMA, table.label()));
            }
        } catch (final SQLException e) {
            throw new ResultsException(DuckDb.message(e));
        }
    }

    @Override
    public void add(final StoreTable table, final @Nullable Object... values) {
        final DuckDBAppender appender = Objects.requireNonNull(appenders.get(table));
        try {
            appender.beginRow();
            for (final Object value : values) {
                append(appender, value);
            }
            appender.endRow();
        } catch (final SQLException e) {
            throw new ResultsException(DuckDb.message(e));
        }
        recordCount++;
    }

    private static void append(final DuckDBAppender appender, final @Nullable Object value) throws SQLException {
        if (value == null) {
            appender.appendNull();
        } else if (value instanceof String text) {
            appender.append(text);
        } else if (value instanceof Long integer) {
            appender.append(integer.longValue());
        } else if (value instanceof Double number) {
            appender.append(number.doubleValue());
        } else if (value instanceof Boolean flag) {
            appender.append(flag.booleanValue());
        } else if (value instanceof Instant time) {
            appender.append(LocalDateTime.ofInstant(time, ZoneOffset.UTC));
        } else if (value instanceof Map<?, ?> params) {
            appender.append(params);
        } else {
            throw new IllegalArgumentException("unsupported column value: " + value.getClass());
        }
    }

    @Override
    public void close() {
        finish();
    }
}
