package io.fizeau.results.store;

import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Json;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunArgument;
import io.fizeau.results.run.RunName;
import io.fizeau.results.run.RunNames;
import io.fizeau.results.run.RunReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Exports the tables of the given runs as CSV, replacing any previous export. */
public final class CsvExport {
    private CsvExport() {}

    /**
     * Writes one CSV file per {@link StoreTable}. Each file is replaced atomically; none
     * changes if no run is readable. It waits for any other export to the directory.
     *
     * @param arguments the runs, which are named as in a comparison.
     * @throws ResultsException if the directory is not writable.
     */
    public static ExportReport write(
            final List<RunArgument> arguments, final Path directory, final ExportProgress progress) {
        final ExportLock lock = ExportLock.acquire(directory, progress);
        try (lock;
                CsvFiles files = new CsvFiles(directory)) {
            final ExportReport report = new Ingestion(new CsvTarget(files), progress).ingestAll(arguments);
            if (report.readCount() > 0) {
                files.publish();
            }
            return report;
        }
    }

    private record CsvTarget(CsvFiles sink, Map<String, String> runNamesByHash) implements RunTarget {
        CsvTarget(final CsvFiles sink) {
            this(sink, new HashMap<>());
        }

        @Override
        public List<RunName> names(final List<RunArgument> arguments) {
            return RunNames.of(
                    arguments,
                    arguments.stream()
                            .map(run -> RunReader.readManifest(run.location()))
                            .toList());
        }

        @Override
        public boolean isUpToDate(final IngestSource source) {
            return false;
        }

        @Override
        public Optional<String> describeRedundant(final IngestSource source, final String hash, final Run run) {
            return Optional.ofNullable(runNamesByHash.get(hash)).map(name -> "a duplicate of " + name);
        }

        @Override
        public List<String> accept(final IngestSource source, final String hash, final Run run) {
            final List<String> problems = sink.addRun(run, source);
            runNamesByHash.put(hash, source.name());
            return problems;
        }
    }

    /**
     * The CSV files of one export. They are written to a staging directory and moved into place by {@link #publish};
     * closing without publishing keeps the previous files. Not thread-safe.
     */
    private static final class CsvFiles implements RecordSink, AutoCloseable {
        private static final int MAX_HEADER_BYTES = 1_024;
        private static final int MIN_COLUMNS = 5;

        private final Path directory;
        private final Map<StoreTable, BufferedWriter> writers = new EnumMap<>(StoreTable.class);
        private final List<FileChannel> channels = new ArrayList<>();

        /**
         * Creates the directory if necessary.
         *
         * @throws ResultsException if it is not writable.
         */
        CsvFiles(final Path directory) {
            this.directory = directory;
            try {
                for (final StoreTable table : StoreTable.values()) {
                    requireReplaceable(table);
                }
                ScratchDirectory.recreate(stagingDirectory());
                for (final StoreTable table : StoreTable.values()) {
                    final FileChannel channel = FileChannel.open(
                            stagedFile(table),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.TRUNCATE_EXISTING,
                            StandardOpenOption.WRITE,
                            LinkOption.NOFOLLOW_LINKS);
                    channels.add(channel);
                    // Unlike Files.newBufferedWriter, this replaces an unpaired surrogate instead of failing.
                    final BufferedWriter writer = new BufferedWriter(
                            new OutputStreamWriter(Channels.newOutputStream(channel), StandardCharsets.UTF_8));
                    writers.put(table, writer);
                    writer.write(Csv.line(table.columns()));
                }
            } catch (final IOException e) {
                close();
                throw WriteFailure.of(directory, e);
            }
        }

        /**
         * Throws unless an existing file starts with the header of an export. The user specifies only the directory, so
         * other files in it must not be overwritten.
         */
        private void requireReplaceable(final StoreTable table) throws IOException {
            final Path file = directory.resolve(table.label() + ".csv");
            if (Files.isRegularFile(file) && Files.size(file) > 0) {
                try (InputStream in = Files.newInputStream(file)) {
                    if (!isExportHeader(new String(in.readNBytes(MAX_HEADER_BYTES), StandardCharsets.UTF_8), table)) {
                        throw new ResultsException(
                                file
                                        + ": exists and does not have the columns of this export; move it, or choose another --out");
                    }
                }
            }
        }

        /** The header of an earlier release has other columns, but most of them still exist. */
        private static boolean isExportHeader(final String text, final StoreTable table) {
            final List<String> names = List.of(text.split("\r\n", 2)[0].split(",", -1));
            return names.size() >= MIN_COLUMNS
                    && names.get(0).equals(table.columns().get(0))
                    && names.stream().filter(table.columns()::contains).count() > names.size() * 2 / 3;
        }

        /**
         * Appends all records of a run, or none if the conversion fails. Returns one message per unreadable histogram
         * log.
         */
        List<String> addRun(final Run run, final IngestSource source) {
            try {
                flush();
                final Map<FileChannel, Long> sizes = new HashMap<>();
                for (final FileChannel channel : channels) {
                    sizes.put(channel, channel.size());
                }
                try {
                    return ResultsException.isolate(run.location(), () -> RunRecords.write(run, source, this));
                } catch (final ResultsException e) {
                    flush();
                    for (final Map.Entry<FileChannel, Long> size : sizes.entrySet()) {
                        size.getKey().truncate(size.getValue());
                    }
                    throw e;
                }
            } catch (final IOException e) {
                throw WriteFailure.ioError(directory, e);
            }
        }

        private void flush() throws IOException {
            for (final BufferedWriter writer : writers.values()) {
                writer.flush();
            }
        }

        @Override
        public void add(final StoreTable table, final @Nullable Object... values) {
            final List<String> fields = new ArrayList<>(values.length);
            for (final Object value : values) {
                fields.add(text(value));
            }
            try {
                Objects.requireNonNull(writers.get(table)).write(Csv.line(fields));
            } catch (final IOException e) {
                throw WriteFailure.ioError(directory, e);
            }
        }

        private static String text(final @Nullable Object value) {
            if (value == null) {
                return "";
            }
            if (value instanceof Double number) {
                return Csv.number(number);
            }
            return value instanceof Map<?, ?> params
                    ? Json.MAPPER.<JsonNode>valueToTree(params).toString()
                    : value.toString();
        }

        /** Moves all staged files into place. */
        void publish() {
            try {
                for (final BufferedWriter writer : writers.values()) {
                    writer.close();
                }
                for (final StoreTable table : StoreTable.values()) {
                    OutputFile.publish(stagedFile(table), directory.resolve(table.label() + ".csv"));
                }
            } catch (final IOException e) {
                throw WriteFailure.ioError(directory, e);
            }
        }

        @Override
        public void close() {
            try {
                // Closing a writer would flush it, which fails again on a full disk.
                for (final FileChannel channel : channels) {
                    channel.close();
                }
                if (ScratchDirectory.exists(stagingDirectory())) {
                    ScratchDirectory.delete(stagingDirectory());
                }
            } catch (final IOException e) {
                throw WriteFailure.ioError(directory, e);
            }
        }

        private Path stagingDirectory() {
            return directory.resolve(".csv-staging");
        }

        private Path stagedFile(final StoreTable table) {
            return stagingDirectory().resolve(table.label() + ".csv");
        }
    }
}
