package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.fizeau.bench.coordinator.runfolder.Manifest.FarManifest;
import io.fizeau.bench.protocol.ForkFiles.AtomicFile;
import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * The folder of one run. Every file appears in it whole or not at all: it is written aside and then moved, so that whoever reads
 * while the run goes on, or after it was killed, never sees half a file. Used by one thread.
 *
 * <p>A method that writes throws an {@link UncheckedIOException} if it cannot, such as on a full disk; its message names the file and the
 * reason. The file is then as it was before.
 */
public final class RunFolder {
    /** The file with the resolved experiment. */
    public static final String EXPERIMENT = "experiment.yaml";

    /** The directory with a directory of traces for each fork. */
    public static final String TRACES = "traces";

    /** As much as the files of a fork and the manifest take in a long run. */
    private static final int RESERVE_BYTES = 256 << 10;

    private static final String RESERVE = "reserve.tmp";

    private static final Pattern LABEL = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    private final Path path;
    private final Redaction redaction;
    private final Map<Object, String> merged = new LinkedHashMap<>();
    private int farManifests;
    private boolean keepsTraces;

    private RunFolder(final Path path, final Redaction redaction) {
        this.path = path;
        this.redaction = redaction;
    }

    /**
     * Checks a label, which becomes part of a directory's name.
     *
     * @param label what the user calls the run.
     * @throws TransportException if it does not fit; the message says what does.
     */
    public static String checkedLabel(final String label) {
        if (!LABEL.matcher(label).matches()) {
            throw TransportException.badRequest("--label '" + label
                    + "' is not allowed: it takes up to 64 letters, digits, dots, dashes and underscores,"
                    + " starting with a letter or digit");
        }
        return label;
    }

    /** {@return what the folder of a run is called} */
    public static String name(final Instant startedAt, final String label) {
        return TIME.format(startedAt) + '-' + label;
    }

    /**
     * Checks whether run folders can be made in a directory, and changes nothing.
     *
     * @param runs where run folders are to be kept; it may not exist yet.
     * @throws TransportException if it is no directory or this user may not write there.
     * @throws UncheckedIOException if its disk is full.
     */
    public static void check(final Path runs) {
        Path existing = runs.toAbsolutePath().normalize();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw TransportException.badRequest("run folders cannot be made in " + runs + ": " + existing
                    + (Files.isDirectory(existing) ? " cannot be written to" : " is no directory")
                    + "; choose another place with --out");
        }
        try {
            final long freeBytes = Files.getFileStore(existing).getUsableSpace();
            if (freeBytes < 2L * RESERVE_BYTES) {
                throw new IOException("its disk has only " + (freeBytes >> 10) + " KiB left");
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "run folders cannot be made in " + runs + ": " + reason(e)
                            + "; free some space, or choose another place with --out",
                    e);
        }
    }

    /**
     * Makes the folder of a new run.
     *
     * @param runs where run folders are kept; made if it is missing.
     * @param startedAt when the run starts.
     * @param label a checked label.
     * @return the folder, new and empty.
     * @throws TransportException if none can be made there, see {@link #check}.
     */
    public static RunFolder create(final Path runs, final Instant startedAt, final String label) {
        return create(runs, startedAt, label, Redaction.NONE);
    }

    /**
     * Makes the folder of a new run.
     *
     * @param runs where run folders are kept; made if it is missing.
     * @param startedAt when the run starts.
     * @param label a checked label.
     * @param redaction what is left out of all its files.
     * @return the folder, new and empty.
     * @throws TransportException if none can be made there, see {@link #check}.
     */
    public static RunFolder create(
            final Path runs, final Instant startedAt, final String label, final Redaction redaction) {
        check(runs);
        final String name = name(startedAt, label);
        try {
            Files.createDirectories(runs);
            for (int attempt = 1; ; attempt++) {
                final Path path = runs.resolve(attempt == 1 ? name : name + '-' + attempt);
                try {
                    Files.createDirectory(path);
                    Files.createDirectory(path.resolve("jmh"));
                    return new RunFolder(path, redaction);
                } catch (final FileAlreadyExistsException e) {
                    // Another run with this label started in the same second: the next name.
                    if (attempt == 100) {
                        throw e;
                    }
                }
            }
        } catch (final IOException e) {
            throw unwritable(runs.resolve(name), e);
        }
    }

    /** Sets some space aside, so that what was measured last and the manifest still fit on a disk that fills up meanwhile. */
    public void reserveSpace() {
        move(RESERVE, new byte[RESERVE_BYTES]);
    }

    /** Gives that space back. Does nothing if there is none. */
    public void releaseSpace() {
        try {
            Files.deleteIfExists(path.resolve(RESERVE));
        } catch (final IOException ignored) {
            // Then the next file cannot be written either, and that is said.
        }
    }

    /**
     * Where it is.
     *
     * @return the directory.
     */
    public Path path() {
        return path;
    }

    /**
     * Where JMH's own output goes.
     *
     * @return a file that grows while the run goes on.
     */
    public Path jmhLog() {
        return path.resolve("jmh.log");
    }

    /**
     * Where a fork leaves its histograms.
     *
     * @return a directory that is made by the first fork that has some.
     */
    public Path histograms() {
        return path.resolve("histograms");
    }

    /** Has forks leave traces of their connections here. */
    public void keepTraces() {
        keepsTraces = true;
    }

    /**
     * Where a fork leaves the traces of its connections, and its server too.
     *
     * @param index the fork's place in the order run.
     * @return a directory that is made when there is a trace; empty if none are kept.
     */
    public Optional<Path> traces(final int index) {
        return keepsTraces
                ? Optional.of(path.toAbsolutePath().resolve(TRACES).resolve(forkPrefix(index)))
                : Optional.empty();
    }

    /**
     * What the names of a fork's files start with.
     *
     * @param index the fork's place in the order run.
     * @return three digits or more.
     */
    public static String forkPrefix(final int index) {
        return String.format(Locale.ROOT, "%03d", index);
    }

    /**
     * Keeps the results of one fork.
     *
     * @param index the fork's place in the order run.
     */
    public void writeFork(final int index, final RunResult result) {
        write(
                forkFile(index),
                JmhJson.array(List.of(JmhJson.format(JmhJson.merge(result.getBenchmarkResults(), Map.of())))));
    }

    /**
     * Where the results of a fork are.
     *
     * @param index the fork's place in the order run.
     * @return a file, relative to this folder.
     */
    public static String forkFile(final int index) {
        return "jmh/" + forkPrefix(index) + ".json";
    }

    /**
     * Writes the merge of all forks so far.
     *
     * @param params of the row that has a new fork, including those that JMH does not know, such as the variant.
     * @param forks all of its forks, in the order run.
     */
    public void writeMerged(
            final String benchmark, final Map<String, String> params, final Collection<BenchmarkResult> forks) {
        merged.put(List.of(benchmark, params), JmhJson.format(JmhJson.merge(forks, params)));
        write("jmh.json", JmhJson.array(merged.values()));
    }

    /** Writes the resolved experiment, in YAML. */
    public void writeExperiment(final String yaml) {
        move(EXPERIMENT, redaction.text(yaml));
    }

    /** Writes the manifest as it stands. */
    public void writeManifest(final Manifest manifest) {
        writeObject("manifest.json", manifest);
    }

    /**
     * Keeps the manifest of a server on another host. The first is {@code manifest.json}, the next one {@code manifest-2.json}.
     *
     * @param json its text, as {@link FarManifest#read} gave it.
     */
    public void writeFarManifest(final String json) {
        try {
            Files.createDirectories(path.resolve("far"));
        } catch (final IOException e) {
            throw unwritable(path.resolve("far"), e);
        }
        farManifests++;
        write(farManifests == 1 ? "far/manifest.json" : "far/manifest-" + farManifests + ".json", json);
    }

    /**
     * Writes what disturbed the forks so far.
     *
     * @param noise all of it.
     */
    public void writeNoise(final NoiseFile noise) {
        writeObject("noise.json", noise);
    }

    /**
     * What is left out of the files of this run.
     *
     * @return for files that others write.
     */
    public Redaction redaction() {
        return redaction;
    }

    /**
     * Leaves out of a fork's histograms, which it wrote itself, what is to be left out. Only comments are touched. A file of which that
     * cannot be written is removed.
     *
     * @param index the fork's place in the order run.
     */
    public void redactHistograms(final int index) {
        if (redaction == Redaction.NONE || !Files.isDirectory(histograms())) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(histograms(), forkPrefix(index) + "*")) {
            for (final Path file : files) {
                final List<String> lines = Files.readAllLines(file, StandardCharsets.UTF_8).stream()
                        .map(line -> line.startsWith("#") ? redaction.text(line) : line)
                        .toList();
                try {
                    move(path.relativize(file).toString(), String.join("\n", lines) + '\n');
                } catch (final UncheckedIOException e) {
                    Files.delete(file);
                    throw e;
                }
            }
        } catch (final IOException e) {
            throw unwritable(histograms(), e);
        }
    }

    private void writeObject(final String file, final Object content) {
        try {
            write(file, JSON.writeValueAsString(content) + '\n');
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(final String file, final String json) {
        move(file, redaction.json(json));
    }

    private void move(final String file, final String text) {
        move(file, text.getBytes(StandardCharsets.UTF_8));
    }

    private void move(final String file, final byte[] bytes) {
        try {
            AtomicFile.write(path.resolve(file), bytes);
        } catch (final IOException e) {
            throw unwritable(path.resolve(file), e);
        }
    }

    private static UncheckedIOException unwritable(final Path file, final IOException e) {
        return new UncheckedIOException("cannot write " + file + ": " + reason(e), e);
    }

    /** Without the name of the file, which may be a temporary one. */
    private static String reason(final IOException e) {
        final String reason = e instanceof FileSystemException known ? known.getReason() : e.getMessage();
        return reason == null ? e.getClass().getSimpleName() : reason;
    }

    /**
     * What {@code noise.json} says: what disturbed each measured iteration of each fork. The record components are the file's field
     * names; the reader is in {@code results}. Immutable.
     *
     * @param schema {@link #SCHEMA}.
     * @param forks in the order run.
     */
    public record NoiseFile(String schema, List<Fork> forks) {
        /** The version of the form; raised when a reader of the old one would go wrong. */
        public static final String SCHEMA = "fizeau.noise/1";

        /**
         * One fork.
         *
         * @param index its place in the order run, from 0, as in the manifest.
         * @param benchmark the benchmark's full name.
         * @param params its parameters.
         * @param iterations for each: its number from 1, how long the time between the edges was in ms, and by name the figures of
         *     the fork, of the server's process and of the host. A figure is a number, or a text that says why it is unavailable.
         */
        public record Fork(int index, String benchmark, Map<String, String> params, JsonNode iterations) {}
    }
}
