package io.fizeau.results.run;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Read-only access to an untrusted run: a folder, a ZIP file or a single JMH JSON file. All commands read runs through
 * this class. It opens only regular files inside the run, charges what is read to one memory budget, and reports what it
 * ignores; see {@code SECURITY.md}. Thread-safe, and needs no closing.
 */
public final class RunFiles {
    private final Path location;
    private final RunSource source;
    private final RunMemoryBudget budget;
    private final IgnoredEntries ignored = new IgnoredEntries();
    private final NavigableSet<String> names;

    private RunFiles(final Path location, final RunSource source, final long maxExpandedBytes) throws IOException {
        this.location = location;
        this.source = source;
        this.budget = new RunMemoryBudget(location, maxExpandedBytes);
        this.names = new TreeSet<>(source.scan(ignored, budget));
    }

    /**
     * Lists the files of a run. Blocks while it verifies the checksums of a ZIP file.
     *
     * @param location a run folder, a {@link PackedRun} or a JMH JSON file.
     * @throws ResultsException if it does not exist, cannot be read, or is a damaged or ambiguous archive.
     */
    public static RunFiles open(final Path location) {
        final Optional<Path> archive = PackedRun.resolveArchive(location);
        if (archive.isPresent()) {
            return ResultsException.isolate(location, () -> openZip(location, archive.get()));
        }
        if (!Files.exists(location)) {
            throw new ResultsException(location, "no such run folder or file");
        }
        try {
            return new RunFiles(
                    location,
                    Files.isDirectory(location) ? new DirectoryRunSource(location) : new SingleFile(location),
                    Long.MAX_VALUE);
        } catch (final IOException e) {
            throw ResultsException.unreadable(location, e);
        }
    }

    private static RunFiles openZip(final Path location, final Path file) {
        try {
            final ZipRunSource zip = new ZipRunSource(file);
            return new RunFiles(location, zip, zip.maxExpandedBytes());
        } catch (final IOException e) {
            throw new ResultsException(
                    file,
                    "is a corrupt or unsupported ZIP file (" + e.getMessage()
                            + "): copy it again, or unpack it and specify the run folder",
                    e);
        }
    }

    /** Returns whether the run is a single JMH JSON file. */
    public boolean isSingleFile() {
        return source instanceof SingleFile;
    }

    /** Returns whether the run had a regular file with this relative name when it was opened. */
    public boolean contains(final String name) {
        return names.contains(name);
    }

    /** Returns a handle for a relative name. The name may be untrusted: reading fails unless it is inside the run. */
    public RunFile file(final String name) {
        return new RunFile(source, budget, name, isSingleFile() ? location.toString() : location + "/" + name);
    }

    /** Returns the files whose relative names start with a prefix such as {@code jmh/}, sorted by name. */
    public List<RunFile> list(final String prefix) {
        return names.subSet(prefix, prefix + Character.MAX_VALUE).stream()
                .map(this::file)
                .toList();
    }

    /**
     * Returns the per-fork JMH JSON files. Falls back to the merged {@code jmh.json}, or to an empty list if that is
     * missing too.
     */
    public List<RunFile> jmhResults() {
        if (isSingleFile()) {
            return list("");
        }
        final List<RunFile> forks = list("jmh/").stream()
                .filter(file -> file.name().matches("jmh/[^/]*\\.json"))
                .toList();
        return forks.isEmpty() && contains("jmh.json") ? List.of(file("jmh.json")) : forks;
    }

    /**
     * Packs the run into a reproducible archive, without the console log, reports, merged results and ignored entries
     * such as symlinks.
     *
     * @param archive the file to create or replace; it must end in {@code .zip}, and its directory must exist.
     * @throws IOException if a file cannot be read or written; the archive is then unchanged.
     */
    public void pack(final Path archive) throws IOException {
        PackedRun.write(list(""), archive);
    }

    /**
     * Returns warnings about the ignored entries, one line per reason. The lines name the run and may contain control
     * characters.
     */
    public List<String> warnings() {
        return ignored.lines().stream().map(line -> location + ": " + line).toList();
    }

    Path location() {
        return location;
    }

    RunMemoryBudget budget() {
        return budget;
    }

    IgnoredEntries ignored() {
        return ignored;
    }

    /** A file that the user named directly. It may therefore be a symlink or a pipe. */
    private record SingleFile(Path file) implements RunSource {
        @Override
        public List<String> scan(final IgnoredEntries ignored, final RunMemoryBudget budget) {
            return List.of(String.valueOf(file.getFileName()));
        }

        @Override
        public InputStream open(final String name) throws IOException {
            return Files.newInputStream(resolve(name));
        }

        @Override
        public long sizeBytes(final String name) throws IOException {
            return Files.size(resolve(name));
        }

        private Path resolve(final String name) throws NoSuchFileException {
            if (!name.equals(String.valueOf(file.getFileName()))) {
                throw new NoSuchFileException(name);
            }
            return file;
        }
    }
}
