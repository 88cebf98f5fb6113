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
 * Which Parquet files make the store, and which runs are in them: {@code store.json}. Whatever is in the folder besides was left by an
 * export that did not get to its end, and counts for nothing. Replacing this one file is what makes a change visible, all at once.
 *
 * @param schema of the file.
 * @param next the number of the next part.
 * @param parts in the order written.
 * @param runs in the order of their names.
 */
record StoreLedger(String schema, int next, List<Part> parts, List<Entry> runs) {
    private static final String FILE = "store.json";
    private static final String SCHEMA = "fizeau.store/4";

    StoreLedger(final int next, final Collection<Part> parts, final Collection<Entry> runs) {
        this(SCHEMA, next, List.copyOf(parts), List.copyOf(runs));
    }

    /**
     * Some runs of a month: a Parquet file in each of the tables.
     *
     * @param name of the files, without the ending.
     * @param month their partition.
     * @param lines of all its tables together.
     */
    record Part(String name, String month, long lines) {
        /** {@return its file of a table} */
        Path file(final Path folder, final StoreTable table) {
            return folder.resolve(table.label()).resolve("month=" + month).resolve(name + ".parquet");
        }
    }

    /**
     * A run that is in the store.
     *
     * @param run its name.
     * @param location where it was read from.
     * @param stamp of its files then.
     * @param hash of its content.
     * @param part that holds it.
     */
    record Entry(String run, String location, String stamp, String hash, String part) {
        Entry in(final String other) {
            return new Entry(run, location, stamp, hash, other);
        }
    }

    /** {@return the ledger of a store, empty if there is none}
     *
     * @throws ResultsException if it cannot be read.
     */
    static Optional<StoreLedger> read(final Path folder) {
        final Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            final JsonNode root = Json.MAPPER.readTree(Files.readAllBytes(file));
            final String schema = root.path("schema").asText();
            if (!schema.equals(SCHEMA)) {
                throw new ResultsException(file + ": has schema \"" + schema + "\"; this version reads \"" + SCHEMA
                        + "\": take another folder with --out, or remove this one and export again");
            }
            return Optional.of(Json.MAPPER.treeToValue(root, StoreLedger.class));
        } catch (final JsonProcessingException e) {
            throw new ResultsException(file + ": is not JSON, or half a file: remove " + folder + " and export again");
        } catch (final IOException e) {
            throw ResultsException.unreadable(file, e);
        }
    }

    /** Puts it in place of the one that was there. */
    void write(final Path folder) throws IOException {
        OutputFile.write(folder.resolve(FILE), Json.MAPPER.writeValueAsString(this));
    }

    /** {@return the files of a table} */
    List<Path> files(final Path folder, final StoreTable table) {
        return parts.stream().map(part -> part.file(folder, table)).toList();
    }
}
