package io.fizeau.results.artifact;

import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunFiles;
import io.fizeau.results.run.RunReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory of committed, packed reference runs. A run replaces its predecessor only after validation, so a failure
 * keeps the old run. Not thread-safe.
 */
final class ReferenceDirectory {
    /** Files excluded from the committed copy, in addition to those that packing always omits. */
    private static final Set<String> EXCLUDED_FILES = Set.of("jmh.log", "jmh.json", "report.html", "traces");

    private final Path directory;
    private final Path projectRoot;

    ReferenceDirectory(final Path projectRoot) {
        this.projectRoot = projectRoot;
        this.directory = projectRoot.resolve("results").resolve("reference");
    }

    Path resolve(final String name) {
        return directory.resolve(name);
    }

    /**
     * Returns the run folder that a command created.
     *
     * @throws ResultsException if it is missing, incomplete, or not redacted.
     */
    Path validate(final Path outputDirectory) throws IOException {
        final List<Path> runFolders;
        try (Stream<Path> paths = Files.list(outputDirectory)) {
            runFolders = paths.filter(folder -> Files.exists(folder.resolve("manifest.json")))
                    .sorted()
                    .toList();
        }
        if (runFolders.size() != 1) {
            throw new ResultsException("created " + runFolders.size() + " run folders instead of one");
        }
        final Path folder = runFolders.get(0);
        final Run run = RunReader.read(folder);
        if (!run.manifest().complete()) {
            throw new ResultsException(
                    "the run is incomplete: " + run.manifest().incompleteReason());
        }
        final long failedForkCount =
                run.manifest().forks().stream().filter(fork -> !fork.ok()).count();
        if (failedForkCount > 0) {
            throw new ResultsException(
                    failedForkCount + " of " + run.manifest().forks().size() + " forks failed");
        }
        for (final String name : EXCLUDED_FILES) {
            ScratchDirectory.deleteEntry(outputDirectory, folder.resolve(name));
        }
        rejectLocalPaths(folder);
        return folder;
    }

    /**
     * Packs a validated folder as the named run. If an unpacked folder of that name exists, moves it to a backup
     * directory and returns its new path.
     */
    Optional<Path> replace(final String name, final Path folder) throws IOException {
        Files.createDirectories(directory);
        RunFiles.open(folder).pack(directory.resolve(name + ".zip"));
        if (!Files.exists(resolve(name))) {
            return Optional.empty();
        }
        // An unpacked folder would hide the archive. Move it instead of deleting it, because the user may have added
        // files.
        final Path backups = Files.createDirectories(directory.resolveSibling("replaced"));
        return Optional.of(Files.move(
                resolve(name), Files.createTempDirectory(backups, name + '-').resolve(name)));
    }

    /**
     * Rejects files that contain the working tree's path. The run redacts host and user names itself, but does not know
     * this path.
     */
    private void rejectLocalPaths(final Path folder) throws IOException {
        final String path = projectRoot.toAbsolutePath().normalize().toString();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (final Path file : paths.filter(Files::isRegularFile).toList()) {
                // Latin-1 decodes any byte sequence, so binary content cannot cause a decoding error.
                if (path.length() > 1
                        && Files.readString(file, StandardCharsets.ISO_8859_1).contains(path)) {
                    throw new ResultsException(
                            folder.relativize(file) + " contains the local path " + path + ", which must be redacted");
                }
            }
        }
    }
}
