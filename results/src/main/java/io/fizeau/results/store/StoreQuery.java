package io.fizeau.results.store;

import io.fizeau.results.document.Json;
import io.fizeau.results.run.ResultsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Read-only SQL over the Parquet files of a store, with one view per {@link StoreTable}. Only a SELECT is allowed, and
 * it can read only the store's files. Stateless.
 */
public final class StoreQuery {

    private StoreQuery() {}

    /**
     * Executes a query.
     *
     * @param directory the store directory.
     * @param sql a single SELECT in DuckDB's dialect.
     * @param timeoutSeconds 0 for no timeout.
     * @throws ResultsException if there is no store, the SQL is invalid or not a SELECT, or the query times out.
     */
    public static void execute(
            final Path directory, final String sql, final int timeoutSeconds, final QueryResultHandler handler) {
        final StoreCatalog catalog = StoreCatalog.read(directory)
                .filter(storedCatalog -> !storedCatalog.parts().isEmpty())
                .orElseThrow(() -> new ResultsException(directory
                        + (Files.isRegularFile(directory)
                                ? ": is a file, but a store is a directory: unpack it"
                                : ": contains no store: create one with 'fizeau export'")));
        // A query writes nothing, so it cannot interfere with the scratch directory of a concurrent export.
        try (DuckDb duckDb = DuckDb.open(Path.of(""))) {
            final Connection connection = duckDb.connection();
            checkSelect(connection, sql);
            final Path root = directory.toAbsolutePath().normalize();
            for (final StoreTable table : StoreTable.values()) {
                duckDb.execute("CREATE VIEW " + table.label() + " AS " + catalog.select(root, catalog.parts(), table));
            }
            final List<String> allowedPaths = catalog.files(root).stream()
                    .flatMap(file -> Stream.of(file.toString(), DuckDb.pattern(file)))
                    .distinct()
                    .map(DuckDb::sqlLiteral)
                    .toList();
            duckDb.execute("SET allowed_paths = [" + String.join(", ", allowedPaths) + "]");
            duckDb.execute("SET enable_external_access = false");
            duckDb.execute("SET lock_configuration = true");
            executeWithTimeout(connection, sql, timeoutSeconds, handler);
        } catch (final SQLException e) {
            throw new ResultsException(DuckDb.message(e));
        }
    }

    /** Uses json_serialize_sql as a parser, because it rejects every statement other than SELECT. */
    private static void checkSelect(final Connection connection, final String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement("SELECT json_serialize_sql(?::VARCHAR)")) {
            statement.setString(1, sql);
            try (ResultSet result = statement.executeQuery()) {
                result.next();
                final JsonNode parsed = Json.MAPPER.readTree(result.getString(1));
                if (parsed.path("error_type").asString("").equals("not implemented")) {
                    throw new ResultsException("only a single SELECT statement is allowed");
                }
                if (parsed.path("error").asBoolean(false)) {
                    throw new ResultsException(
                            "Parser Error: " + parsed.path("error_message").asString(""));
                }
                if (parsed.path("statements").size() != 1) {
                    throw new ResultsException("only a single SELECT statement is allowed; found "
                            + parsed.path("statements").size());
                }
            }
        } catch (final JacksonException e) {
            throw new IllegalStateException("DuckDB returned invalid JSON", e);
        }
    }

    private static void executeWithTimeout(
            final Connection connection, final String sql, final int timeoutSeconds, final QueryResultHandler handler)
            throws SQLException {
        final long startNs = System.nanoTime();
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(timeoutSeconds);
            streamRows(statement, sql, handler);
        } catch (final SQLException e) {
            // DuckDB's error does not identify a timeout.
            if (timeoutSeconds > 0 && System.nanoTime() - startNs >= TimeUnit.SECONDS.toNanos(timeoutSeconds)) {
                throw new ResultsException("the query timed out after " + timeoutSeconds
                        + " s: simplify it, or increase --timeout (0 for no limit)");
            }
            throw e;
        }
    }

    private static void streamRows(final Statement statement, final String sql, final QueryResultHandler handler)
            throws SQLException {
        try (ResultSet result = statement.executeQuery(sql)) {
            final ResultSetMetaData columns = result.getMetaData();
            final List<String> names = new ArrayList<>();
            final List<String> types = new ArrayList<>();
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                names.add(columns.getColumnLabel(i));
                types.add(columns.getColumnTypeName(i));
            }
            handler.onColumns(names);
            handler.onTypes(types);
            while (result.next()) {
                final List<@Nullable Object> values = new ArrayList<>(names.size());
                for (int i = 1; i <= names.size(); i++) {
                    values.add(result.getObject(i));
                }
                handler.onRow(values);
            }
        }
    }
}
