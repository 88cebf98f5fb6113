package io.fizeau.results.store;

import io.fizeau.results.document.Json;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.migration.StoreMigration;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The catalog of a store, {@code store.json}: its Parquet files and the runs in them. Unlisted files are leftovers of
 * an interrupted export and are ignored. Replacing this file commits a change atomically.
 *
 * @param next the number of the next part.
 * @param parts in the order written.
 * @param runs sorted by name.
 */
record StoreCatalog(String schema, int next, List<StorePart> parts, List<StoredRun> runs) {
    static final String FILE = "store.json";

    StoreCatalog {
        parts = List.copyOf(parts);
        runs = List.copyOf(runs);
    }

    StoreCatalog(final int next, final Collection<StorePart> parts, final Collection<StoredRun> runs) {
        this(StoreTable.SCHEMA, next, List.copyOf(parts), List.copyOf(runs));
    }

    /**
     * Reads the catalog of a store; empty if there is none.
     *
     * @throws ResultsException if it cannot be read or has an unknown format version.
     */
    static Optional<StoreCatalog> read(final Path directory) {
        final Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            final JsonNode root = Json.MAPPER.readTree(Files.readAllBytes(file));
            final String schema = root.path("schema").asString("");
            if (!schema.equals(StoreTable.SCHEMA) && StoreMigration.from(schema).isEmpty()) {
                throw new ResultsException(file + ": " + ResultsException.unknownSchema(schema, StoreTable.SCHEMA));
            }
            return Optional.of(Json.MAPPER.treeToValue(root, StoreCatalog.class));
        } catch (final JacksonException e) {
            throw new ResultsException(
                    file + ": is damaged or truncated: restore it, or export to a new directory with --out");
        } catch (final IOException e) {
            throw ResultsException.unreadable(file, e);
        }
    }

    /** Atomically replaces the catalog file. */
    void write(final Path directory) throws IOException {
        OutputFile.write(directory.resolve(FILE), Json.MAPPER.writeValueAsString(this));
    }

    /** Returns the migration of a store that an earlier release wrote. */
    Optional<StoreMigration> migration() {
        return StoreMigration.from(schema);
    }

    /** Returns the files of all tables. */
    List<Path> files(final Path directory) {
        return migration()
                .map(StoreMigration::storedTables)
                .orElseGet(() ->
                        Stream.of(StoreTable.values()).map(StoreTable::label).toList())
                .stream()
                .flatMap(table -> parts.stream().map(part -> part.file(directory, table)))
                .toList();
    }

    /** Returns the query for a table in some of the parts, with today's columns and {@code month}. */
    String select(final Path directory, final List<StorePart> selectedParts, final StoreTable table) {
        final UnaryOperator<String> stored = name -> DuckDb.files(
                selectedParts.stream().map(part -> part.file(directory, name)).toList());
        if (migration().isEmpty()) {
            return "SELECT * FROM " + stored.apply(table.label());
        }
        final String relation = migration().get().relations(stored).get(table.label());
        final String noRecords = "SELECT unnest(NULL::STRUCT(" + table.definition() + ", month VARCHAR)) WHERE false";
        return relation == null
                ? noRecords
                : "SELECT " + String.join(", ", table.columns()) + ", month FROM (" + noRecords
                        + " UNION ALL BY NAME FROM " + relation + ')';
    }
}
