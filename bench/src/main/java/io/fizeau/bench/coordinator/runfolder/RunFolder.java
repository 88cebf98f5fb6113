package io.fizeau.bench.coordinator.runfolder;

import io.fizeau.bench.coordinator.experiment.OptionValues;
import io.fizeau.bench.protocol.AtomicFile;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.document.Json;
import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.Manifest;
import io.fizeau.results.run.RunReader;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.openjdk.jmh.results.BenchmarkResult;
import org.openjdk.jmh.results.RunResult;

/**
 * The output directory of one run. Files are written atomically, so a reader never sees a partial file, even during the
 * run or after it was killed. Used by one thread.
 *
 * <p>Methods that write throw an {@link UncheckedIOException} with the file name and the reason if they fail, for
 * example on a full disk. The file then keeps its previous content.
 */
public final class RunFolder {
    /** The file with the resolved experiment. */
    public static final String EXPERIMENT_FILE = "experiment.yaml";

    /** The directory with the files of {@code --pcap}. */
    public static final String CAPTURE_DIRECTORY = "pcap";

    private static final String HISTOGRAM_DIRECTORY = "histograms";
    private static final int MAX_CAPTURE_NAME_LENGTH = 120;

    /** The disk space to reserve, which is enough for the files of one fork and the manifest of a long run. */
    private static final int RESERVE_BYTES = 256 << 10;

    private static final String RESERVE_FILE = "reserve.tmp";

    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final Path path;
    private final Redaction redaction;
    private final RunReader reader;
    private final Map<Object, String> mergedJsonByRow = new LinkedHashMap<>();
    private int remoteManifestCount;
    private int nextForkIndex; // written by addForkFiles

    private RunFolder(final Path path, final Redaction redaction) {
        this.path = path;
        this.redaction = redaction;
        this.reader = new RunReader(path);
    }

    /** Returns the directory name of a run. */
    public static String name(final Instant startedAt, final String label) {
        return TIMESTAMP_FORMAT.format(startedAt) + '-' + label;
    }

    /**
     * Checks that run folders can be created in a directory, without changing anything.
     *
     * @param runsDirectory the parent directory of run folders; it need not exist yet.
     * @throws TransportException if it is not a writable directory.
     * @throws UncheckedIOException if the disk is full.
     */
    public static void checkWritable(final Path runsDirectory) {
        Path existingAncestor = runsDirectory.toAbsolutePath().normalize();
        while (!Files.exists(existingAncestor) && existingAncestor.getParent() != null) {
            existingAncestor = existingAncestor.getParent();
        }
        if (!Files.isDirectory(existingAncestor) || !Files.isWritable(existingAncestor)) {
            throw TransportException.badRequest(
                    "cannot create run folders in " + runsDirectory + ": " + existingAncestor
                            + (Files.isDirectory(existingAncestor) ? " is not writable" : " is not a directory")
                            + "; choose another directory with --out");
        }
        try {
            final long freeBytes = Files.getFileStore(existingAncestor).getUsableSpace();
            if (freeBytes < 2L * RESERVE_BYTES) {
                throw new IOException("its disk has only " + (freeBytes >> 10) + " KiB left");
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "cannot create run folders in " + runsDirectory + ": " + reason(e)
                            + "; free some space, or choose another directory with --out",
                    e);
        }
    }

    /**
     * Creates an empty run folder that omits only secrets.
     *
     * @param runsDirectory the parent directory; created if it is missing.
     * @param label a label that passed {@link OptionValues#validateLabel}.
     * @throws TransportException if {@link #checkWritable} fails.
     */
    public static RunFolder create(final Path runsDirectory, final Instant startedAt, final String label) {
        return create(runsDirectory, startedAt, label, Redaction.ofSecrets(List.of()));
    }

    /**
     * Creates an empty run folder.
     *
     * @param runsDirectory the parent directory; created if it is missing.
     * @param label a label that passed {@link OptionValues#validateLabel}.
     * @param redaction the redaction to apply to all its files.
     * @throws TransportException if {@link #checkWritable} fails.
     */
    public static RunFolder create(
            final Path runsDirectory, final Instant startedAt, final String label, final Redaction redaction) {
        checkWritable(runsDirectory);
        final String name = name(startedAt, label);
        try {
            GitIgnore.createDirectories(runsDirectory);
            for (int attempt = 1; ; attempt++) {
                final Path path = runsDirectory.resolve(attempt == 1 ? name : name + '-' + attempt);
                try {
                    Files.createDirectory(path);
                    Files.createDirectory(path.resolve("jmh"));
                    return new RunFolder(path, redaction);
                } catch (final FileAlreadyExistsException e) {
                    // Another run with this label started in the same second, so try the next suffix.
                    if (attempt == 100) {
                        throw e;
                    }
                }
            }
        } catch (final IOException e) {
            throw writeFailure(runsDirectory.resolve(name), e);
        }
    }

    /** Reserves disk space, so that the last results and the manifest can still be written if the disk fills up. */
    public void reserveSpace() {
        writeAtomically(RESERVE_FILE, new byte[RESERVE_BYTES]);
    }

    /** Releases the reserved disk space, if any. */
    public void releaseSpace() {
        try {
            Files.deleteIfExists(path.resolve(RESERVE_FILE));
        } catch (final IOException ignored) {
            // The next write then fails too, and reports the error.
        }
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    /** Returns the reader that the progress, the stopping rule and the report share, so that each fork is parsed once. */
    public RunReader reader() {
        return reader;
    }

    /** Returns the file to which JMH's output is appended. */
    public Path jmhLog() {
        return path.resolve("jmh.log");
    }

    /** Returns the histogram directory, which exists once a fork with a histogram is recorded. */
    public Path histogramDirectory() {
        return path.resolve(HISTOGRAM_DIRECTORY);
    }

    /** Returns the prefix of a fork's file names: its position in execution order, padded to three digits. */
    public static String forkPrefix(final int index) {
        return String.format(Locale.ROOT, "%03d", index);
    }

    /**
     * Writes the results of one fork.
     *
     * @param index the fork's position in execution order.
     */
    public void writeFork(final int index, final RunResult result) {
        write(
                forkFile(index),
                JmhJson.joinAsArray(List.of(JmhJson.format(JmhJson.merge(result.getBenchmarkResults(), Map.of())))));
    }

    /**
     * Returns the path of a fork's result file, relative to the run folder.
     *
     * @param index the fork's position in execution order.
     */
    public static String forkFile(final int index) {
        return "jmh/" + forkPrefix(index) + ".json";
    }

    /**
     * Updates one row in {@code jmh.json}, which contains the merged results of all completed forks.
     *
     * @param row identifies the row.
     * @param params the parameters to add to those that JMH knows, such as the variant.
     * @param forks all forks of the row, in execution order; without any, the row is removed.
     */
    public void writeMerged(
            final Object row, final Map<String, String> params, final Collection<BenchmarkResult> forks) {
        if (forks.isEmpty()) {
            mergedJsonByRow.remove(row);
        } else {
            mergedJsonByRow.put(row, JmhJson.format(JmhJson.merge(forks, params)));
        }
        write("jmh.json", JmhJson.joinAsArray(mergedJsonByRow.values()));
    }

    /**
     * Writes the packets of the fork that is recorded next, and returns the file's path relative to the run folder.
     *
     * @param rowName text for the file name.
     */
    public String writeCapture(final String rowName, final byte[] pcapng) {
        final String name = rowName.replaceAll("[^A-Za-z0-9.]+", "-");
        final String file = CAPTURE_DIRECTORY + '/' + forkPrefix(nextForkIndex) + '-'
                + name.substring(0, Math.min(name.length(), MAX_CAPTURE_NAME_LENGTH)) + ".pcapng";
        try {
            Files.createDirectories(path.resolve(CAPTURE_DIRECTORY));
        } catch (final IOException e) {
            throw writeFailure(path.resolve(file), e);
        }
        writeAtomically(file, pcapng);
        return file;
    }

    /** Writes the resolved experiment, in YAML. */
    public void writeExperiment(final String yaml) {
        writeAtomically(EXPERIMENT_FILE, redaction.redactText(yaml));
    }

    /** Writes a capacity trace beside the experiment, which refers to it by that name. */
    public void writeTrace(final String storedName, final String content) {
        writeAtomically(storedName, content);
    }

    /** Writes the interventions of {@code --why} so far. */
    public void writeInterventions(final List<Intervention> interventions) {
        writeObject(Intervention.FILE, Map.of("schema", Intervention.SCHEMA, "interventions", interventions));
    }

    /** Writes the current state of the manifest. */
    public void writeManifest(final Manifest manifest) {
        writeObject("manifest.json", manifest);
    }

    /**
     * Stores the manifest of a remote server. The first is named {@code manifest.json}, the second
     * {@code manifest-2.json}.
     *
     * @param json the text returned by {@link RemoteManifest#read}.
     */
    public void writeRemoteManifest(final String json) {
        try {
            Files.createDirectories(path.resolve("remote"));
        } catch (final IOException e) {
            throw writeFailure(path.resolve("remote"), e);
        }
        remoteManifestCount++;
        write(
                remoteManifestCount == 1 ? "remote/manifest.json" : "remote/manifest-" + remoteManifestCount + ".json",
                json);
    }

    /** Returns the redaction of this run, for files that other classes write. */
    public Redaction redaction() {
        return redaction;
    }

    /**
     * Moves the files of a fork into the folder, with its position in place of the number that their names start with. Redacts the
     * comments of its histogram logs.
     */
    public void addForkFiles(final int index, final List<Path> files) {
        nextForkIndex = index + 1;
        for (final Path file : files) {
            final String name = HISTOGRAM_DIRECTORY
                    + '/'
                    + String.valueOf(file.getFileName()).replaceFirst("^\\d+", forkPrefix(index));
            // A repetition after a write error finds the first files gone.
            if (Files.exists(file)) {
                try (Stream<String> lines = Files.lines(file)) {
                    writeInDirectory(
                            name,
                            lines.map(line -> (line.startsWith("#") ? redaction.redactText(line) : line) + '\n')
                                    .collect(Collectors.joining()));
                    Files.delete(file);
                } catch (final IOException e) {
                    throw writeFailure(path.resolve(name), e);
                }
            }
        }
    }

    /** Deletes the files of a fork that the manifest no longer lists. */
    public void deleteFork(final int index) {
        try {
            Files.deleteIfExists(path.resolve(forkFile(index)));
            if (Files.isDirectory(histogramDirectory())) {
                try (DirectoryStream<Path> files =
                        Files.newDirectoryStream(histogramDirectory(), forkPrefix(index) + "-*")) {
                    for (final Path file : files) {
                        Files.delete(file);
                    }
                }
            }
        } catch (final IOException e) {
            throw writeFailure(histogramDirectory(), e);
        }
    }

    /** Writes a file without redaction, and creates its directory if necessary. */
    void writeInDirectory(final String file, final String text) {
        try {
            Files.createDirectories(path.resolve(file).getParent());
        } catch (final IOException e) {
            throw writeFailure(path.resolve(file), e);
        }
        writeAtomically(file, text);
    }

    private void writeObject(final String file, final Object content) {
        write(file, Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(content) + '\n');
    }

    private void write(final String file, final String json) {
        writeAtomically(file, redaction.redactJson(json));
    }

    private void writeAtomically(final String file, final String text) {
        writeAtomically(file, text.getBytes(StandardCharsets.UTF_8));
    }

    private void writeAtomically(final String file, final byte[] bytes) {
        try {
            AtomicFile.write(path.resolve(file), bytes);
        } catch (final IOException e) {
            throw writeFailure(path.resolve(file), e);
        }
    }

    private static UncheckedIOException writeFailure(final Path file, final IOException e) {
        return new UncheckedIOException("cannot write " + file + ": " + reason(e), e);
    }

    /** Returns the reason for an I/O error. The file name is omitted, because it may refer to a temporary file. */
    private static String reason(final IOException e) {
        final String reason = e instanceof FileSystemException fileError ? fileError.getReason() : e.getMessage();
        return reason == null ? e.getClass().getSimpleName() : reason;
    }
}
