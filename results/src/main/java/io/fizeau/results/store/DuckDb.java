package io.fizeau.results.store;

import io.fizeau.results.run.ResultsException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.stream.Collectors;

/** An in-memory DuckDB instance with a memory limit. Not thread-safe. */
final class DuckDb implements AutoCloseable {
    /** DuckDB's memory limit, chosen to keep the process, including the JVM heap, below 1 GiB. */
    private static final String MEMORY_LIMIT = "300MB";

    private final Connection connection;

    private DuckDb(final Connection connection) {
        this.connection = connection;
    }

    /**
     * Opens a new instance.
     *
     * @param spillDirectory the directory for data that exceeds the memory limit, created on demand; an empty path disables
     *     spilling.
     * @throws ResultsException if DuckDB cannot run on this platform.
     */
    static DuckDb open(final Path spillDirectory) {
        final Properties settings = new Properties();
        settings.setProperty("memory_limit", MEMORY_LIMIT);
        settings.setProperty("temp_directory", spillDirectory.toString());
        settings.setProperty("autoinstall_known_extensions", "false");
        settings.setProperty("autoload_known_extensions", "false");
        settings.setProperty("jdbc_stream_results", "true");
        try {
            return new DuckDb(DriverManager.getConnection("jdbc:duckdb:", settings));
        } catch (final SQLException | LinkageError e) {
            throw new ResultsException(
                    "DuckDB cannot run here (" + e + "): use 'fizeau export --format csv', which does not need it");
        }
    }

    Connection connection() {
        return connection;
    }

    /** Executes an internally generated statement and returns its update count. */
    long execute(final String sql) {
        try (Statement statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        } catch (final SQLException e) {
            throw new ResultsException(message(e));
        }
    }

    /** Executes an internally generated query that yields no NULL, and returns its records as text. */
    List<List<String>> texts(final String sql) {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            final List<List<String>> records = new ArrayList<>();
            while (result.next()) {
                final List<String> values = new ArrayList<>();
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    values.add(result.getString(column));
                }
                records.add(values);
            }
            return records;
        } catch (final SQLException e) {
            throw new ResultsException(message(e));
        }
    }

    /**
     * Condenses a DuckDB error to one line, keeping the error and suggestions and dropping the source excerpt. If
     * memory runs out while streaming, DuckDB reports only an invalid result set.
     */
    static String message(final SQLException e) {
        if (String.valueOf(e.getMessage()).matches("(?s).*(Out of Memory Error|Invalid result set).*")) {
            return "the query needs more than " + MEMORY_LIMIT
                    + " of memory, or more disk space than is available: simplify it";
        }
        return String.valueOf(e.getMessage())
                .replaceFirst("^.* closed pending query result\\s+Error: ", "")
                .lines()
                .map(String::strip)
                .takeWhile(line -> !line.matches("LINE \\d+:.*"))
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
    }

    /** Returns the text as a quoted SQL string literal. */
    static String sqlLiteral(final String text) {
        return '\'' + text.replace("'", "''") + '\'';
    }

    /** Returns the pattern that matches only this file. DuckDB takes every path for a pattern. */
    static String pattern(final Path file) {
        return file.toString().replaceAll("[*?\\[]", "[$0]");
    }

    /**
     * Returns an SQL expression that reads the Parquet files as one relation, with the column {@code month}. Hive partitioning
     * would also take a column from any folder above the store that is named like {@code run=7}.
     */
    static String files(final List<Path> files) {
        return files.stream()
                .map(file -> sqlLiteral(pattern(file)))
                .collect(Collectors.joining(
                        ", ",
                        "(SELECT *, substr(parse_path(filename)[-2], length('month=') + 1) AS month FROM read_parquet([",
                        "], hive_partitioning = false))"));
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (final SQLException e) {
            throw new ResultsException(message(e));
        }
    }
}
