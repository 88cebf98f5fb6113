package io.fizeau.results.store;

import io.fizeau.results.document.OutputFile;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes and deletes the Parquet files of parts. Each file is staged and then moved into place atomically. Not
 * thread-safe.
 */
final class PartFiles {
    private static final String STAGING_DIRECTORY = ".aside";
    private static final String EXTENSION = ".parquet";
    private static final Pattern PART_FILE = Pattern.compile("month=[^/]+/(\\d{6,})\\.parquet$");

    private final Path directory;
    private final DuckDb duckDb;

    PartFiles(final Path directory, final DuckDb duckDb) {
        this.directory = directory;
        this.duckDb = duckDb;
    }

    /** Returns the scratch directory of a store. */
    static Path stagingDirectory(final Path directory) {
        return directory.resolve(STAGING_DIRECTORY);
    }

    /**
     * Writes one file per table for a new part.
     *
     * @param month the partition.
     * @param queryForTable returns the query for a table, without ORDER BY.
     */
    StorePart write(final String name, final String month, final Function<StoreTable, String> queryForTable) {
        final StorePart part = new StorePart(name, month, 0);
        long recordCount = 0;
        try {
            for (final StoreTable table : StoreTable.values()) {
                final Path stagedFile = part.file(stagingDirectory(directory), table.label());
                final Path file = part.file(directory, table.label());
                Files.createDirectories(stagedFile.getParent());
                Files.createDirectories(file.getParent());
                recordCount += copy(queryForTable.apply(table) + orderByClause(table), stagedFile);
                OutputFile.publish(stagedFile, file);
            }
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
        return new StorePart(name, month, recordCount);
    }

    /** DuckDB has one type of error for reading and writing. It only writes to the staging directory, and names the file that failed. */
    private long copy(final String query, final Path stagedFile) throws IOException {
        try {
            return duckDb.execute("COPY (" + query + ") TO " + DuckDb.sqlLiteral(stagedFile.toString())
                    + " (FORMAT parquet, COMPRESSION zstd)");
        } catch (final ResultsException e) {
            if (String.valueOf(e.getMessage()).contains(STAGING_DIRECTORY + File.separator)) {
                throw new IOException(e.getMessage(), e);
            }
            throw e;
        }
    }

    /** Clusters records by the usual filter columns, so that a query for one metric can skip the others. */
    private static String orderByClause(final StoreTable table) {
        return switch (table) {
            case METRICS -> " ORDER BY metric, run, row";
            case FORKS -> " ORDER BY metric, run, row, fork";
            case PERCENTILES -> " ORDER BY latency, run, row, percentile";
            case HISTOGRAMS -> " ORDER BY run, row, latency, value_ns";
            case TIMELINES, PAUSES -> " ORDER BY run, row, fork, start_ns";
            case ITERATIONS -> " ORDER BY run, row, result, fork, iteration";
            case CHARTS -> " ORDER BY run, chart";
            case ROWS, PARAMETERS, FINDINGS, COMPARISONS -> " ORDER BY run, row";
            case RUNS, VARIANTS, EFFECTS, BRACKETS -> " ORDER BY run";
        };
    }

    /** Returns a query for all records of a table in the given parts. */
    String selectAll(final List<StorePart> parts, final StoreTable table) {
        return "SELECT * EXCLUDE (month) FROM "
                + DuckDb.files(parts.stream()
                        .map(part -> part.file(directory, table.label()))
                        .toList());
    }

    /** Deletes the files of all parts except the given ones. Keeps Parquet files that are not named like a part. */
    void deleteAllExcept(final Set<String> parts) {
        try {
            for (final Path file : listParquetFiles(directory)) {
                final Matcher matcher = PART_FILE.matcher(file.toUri().getPath());
                if (matcher.find() && !parts.contains(matcher.group(1))) {
                    Files.delete(file);
                }
            }
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
    }

    /** Deletes the staging directory, unless something else has its name. */
    void deleteStagedFiles() {
        try {
            if (ScratchDirectory.exists(stagingDirectory(directory))) {
                ScratchDirectory.delete(stagingDirectory(directory));
            }
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
    }

    /** Deletes those of the files that exist. */
    void delete(final List<Path> files) {
        try {
            for (final Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
    }

    /** Returns all Parquet files in the table directories of a store. */
    static List<Path> listParquetFiles(final Path directory) throws IOException {
        final List<Path> parquetFiles = new ArrayList<>();
        for (final StoreTable table : StoreTable.values()) {
            final Path root = directory.resolve(table.label());
            if (Files.isDirectory(root)) {
                try (Stream<Path> files = Files.walk(root, 2)) {
                    files.filter(file -> file.toString().endsWith(EXTENSION)).forEach(parquetFiles::add);
                }
            }
        }
        return parquetFiles;
    }
}
