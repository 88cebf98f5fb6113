package io.fizeau.results.store;

import java.nio.file.Path;

/**
 * A batch of runs from one month, stored as one Parquet file per table.
 *
 * @param name the file name without extension.
 * @param month the partition.
 * @param lines the total number of records in all tables.
 */
record StorePart(String name, String month, long lines) {
    /** Returns the file of this part for a table. */
    Path file(final Path directory, final String table) {
        return directory.resolve(table).resolve("month=" + month).resolve(name + ".parquet");
    }
}
