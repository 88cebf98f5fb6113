package io.fizeau.results.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.document.Json;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.run.ResultsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The catalog of a store, {@code store.json}: its Parquet files and the runs in them. Unlisted files are leftovers of
 * an interrupted export and are ignored. Replacing this file commits a change atomically.
 *
 * @param next the number of the next part.
 * @param parts in the order written.
 * @param runs sorted by name.
 */
record StoreCatalog(String schema, int next, List<StorePart> parts, List<StoredRun> runs) {
    private static final String FILE = "store.json";

    /**
     * The format version. Increment it whenever a column of {@link StoreTable} or a stored name, such as a metric name,
     * changes. An export does not rewrite unchanged runs, so the store would otherwise mix both formats.
     */
    static final String SCHEMA = "fizeau.store/10";

    StoreCatalog(final int next, final Collection<StorePart> parts, final Collection<StoredRun> runs) {
        this(SCHEMA, next, List.copyOf(parts), List.copyOf(runs));
    }

    /**
     * Reads the catalog of a store; empty if there is none.
     *
     * @throws ResultsException if it cannot be read or has another format version. Such a store is not rebuilt
     *     automatically, because it may hold the only copy of runs whose folders were deleted.
     */
    static Optional<StoreCatalog> read(final Path directory) {
        final Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            final JsonNode root = Json.MAPPER.readTree(Files.readAllBytes(file));
            final String schema = root.path("schema").asText();
            if (!schema.equals(SCHEMA)) {
                throw new ResultsException(file + ": has schema \"" + schema + "\"; this version reads \"" + SCHEMA
                        + "\". Another version of Fizeau wrote this store, with different columns or metric names:"
                        + " run 'fizeau export' with a new --out directory, or remove " + directory
                        + " and export again");
            }
            return Optional.of(Json.MAPPER.treeToValue(root, StoreCatalog.class));
        } catch (final JsonProcessingException e) {
            throw new ResultsException(
                    file + ": is not JSON, or is truncated: remove " + directory + " and export again");
        } catch (final IOException e) {
            throw ResultsException.unreadable(file, e);
        }
    }

    /** Atomically replaces the catalog file. */
    void write(final Path directory) throws IOException {
        OutputFile.write(directory.resolve(FILE), Json.MAPPER.writeValueAsString(this));
    }

    /** Returns the files of a table. */
    List<Path> files(final Path directory, final StoreTable table) {
        return parts.stream().map(part -> part.file(directory, table)).toList();
    }
}
