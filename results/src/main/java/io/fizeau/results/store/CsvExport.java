package io.fizeau.results.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Json;
import io.fizeau.results.document.OutputFile;
import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.store.Ingestion.RunTarget;
import io.fizeau.results.store.RunRecords.RecordSink;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the tables of the runs that are named, and of no other, as CSV: each time anew. */
public final class CsvExport {
    private CsvExport() {}

    /**
     * Writes {@code runs.csv}, {@code rows.csv} and the others, and {@code colours.json}. Each file appears whole; none changes if no run could be read.
     *
     * @param locations run folders and JMH JSON files.
     * @param folder where the files go.
     * @param progress is told how far it is.
     * @return what became of the runs.
     * @throws ResultsException if the folder cannot be written to.
     */
    public static ExportReport write(final List<Path> locations, final Path folder, final Progress progress) {
        try (CsvFiles files = new CsvFiles(folder)) {
            final ExportReport report = new Ingestion(new CsvTarget(files), progress).of(locations);
            if (report.read() > 0) {
                files.publish();
                PartFiles.copyColours(folder);
            }
            return report;
        }
    }

    private record CsvTarget(CsvFiles sink, Map<String, String> names) implements RunTarget {
        CsvTarget(final CsvFiles sink) {
            this(sink, new HashMap<>());
        }

        @Override
        public boolean holds(final Source source) {
            return false;
        }

        @Override
        public Optional<String> sameAs(final Source source, final String hash) {
            return Optional.ofNullable(names.get(hash));
        }

        @Override
        public List<String> accept(final Source source, final String hash, final Run run) {
            final List<String> problems = sink.addRun(run, source.name());
            names.put(hash, source.name());
            return problems;
        }
    }

    /**
     * What became of the runs of an export.
     *
     * @param read how many were read.
     * @param unchanged how many were there already.
     * @param removed how many were removed because their folder is gone.
     * @param notices what a user should know, one line each; nothing is missing from the tables for them.
     * @param problems what could not be used, one line each, so that the tables lack it.
     */
    public record ExportReport(int read, int unchanged, int removed, List<String> notices, List<String> problems) {}

    /**
     * The tables as CSV files of one folder. They are written aside and take their names together in {@link #publish}; closing without it
     * leaves what was there before. One thread.
     */
    private static final class CsvFiles implements RecordSink, AutoCloseable {

        private final Path folder;
        private final Map<StoreTable, BufferedWriter> writers = new EnumMap<>(StoreTable.class);
        private final List<FileChannel> channels = new ArrayList<>();

        /**
         * @param folder where they go; made if it is not there.
         * @throws ResultsException if it cannot be written to.
         */
        CsvFiles(final Path folder) {
            this.folder = folder;
            try {
                for (final StoreTable table : StoreTable.values()) {
                    requireReplaceable(table);
                }
                ScratchDirectory.recreate(staging());
                for (final StoreTable table : StoreTable.values()) {
                    final FileChannel channel = FileChannel.open(
                            aside(table),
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
                throw ResultsException.unwritable(folder, e);
            }
        }

        /** The user names only the directory, so a file in it is replaced only if it has the header of an export. */
        private void requireReplaceable(final StoreTable table) throws IOException {
            final Path file = folder.resolve(table.label() + ".csv");
            if (Files.isRegularFile(file) && Files.size(file) > 0) {
                final byte[] header = Csv.line(table.columns()).getBytes(StandardCharsets.UTF_8);
                try (InputStream in = Files.newInputStream(file)) {
                    if (!Arrays.equals(header, in.readNBytes(header.length))) {
                        throw new ResultsException(
                                file
                                        + ": exists and does not have the columns of this export; move it, or choose another --out");
                    }
                }
            }
        }

        /** Appends all records of a run, or none if it fails. Returns its problems. */
        List<String> addRun(final Run run, final String name) {
            try {
                flush();
                final Map<FileChannel, Long> sizes = new HashMap<>();
                for (final FileChannel channel : channels) {
                    sizes.put(channel, channel.size());
                }
                try {
                    return ResultsException.isolate(run.location(), () -> RunRecords.write(run, name, this));
                } catch (final ResultsException e) {
                    flush();
                    for (final Map.Entry<FileChannel, Long> size : sizes.entrySet()) {
                        size.getKey().truncate(size.getValue());
                    }
                    throw e;
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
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
                throw new UncheckedIOException(e);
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

        /** Gives all files their names. */
        void publish() {
            try {
                for (final BufferedWriter writer : writers.values()) {
                    writer.close();
                }
                for (final StoreTable table : StoreTable.values()) {
                    OutputFile.publish(aside(table), folder.resolve(table.label() + ".csv"));
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void close() {
            try {
                for (final BufferedWriter writer : writers.values()) {
                    writer.close();
                }
                if (ScratchDirectory.exists(staging())) {
                    ScratchDirectory.delete(staging());
                }
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private Path staging() {
            return folder.resolve(".csv-staging");
        }

        private Path aside(final StoreTable table) {
            return staging().resolve(table.label() + ".csv");
        }
    }
}
