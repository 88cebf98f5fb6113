package io.fizeau.results.artifact;

import io.fizeau.results.file.ScratchDirectory;
import io.fizeau.results.run.PackedRun;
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
 * The folder of committed runs, which are packed. A run takes the place of its predecessor only when it is whole; whatever goes wrong
 * before leaves the old one. One thread.
 */
final class ReferenceFolder {
    /** What is left out of the committed copy, beside what no packed run has. */
    private static final Set<String> LEFT_OUT = Set.of("jmh.log", "jmh.json", "report.html", "traces");

    private final Path reference;
    private final Path home;

    ReferenceFolder(final Path home) {
        this.home = home;
        this.reference = home.resolve("results").resolve("reference");
    }

    Path of(final String name) {
        return reference.resolve(name);
    }

    /**
     * Returns the run folder that a command created.
     *
     * @throws ResultsException if it is missing, incomplete, or not redacted.
     */
    Path check(final Path made) throws IOException {
        final List<Path> found;
        try (Stream<Path> inside = Files.list(made)) {
            found = inside.filter(folder -> Files.exists(folder.resolve("manifest.json")))
                    .sorted()
                    .toList();
        }
        if (found.size() != 1) {
            throw new ResultsException("created " + found.size() + " run folders instead of one");
        }
        final Path folder = found.get(0);
        final Run read = RunReader.read(folder);
        if (!read.manifest().complete()) {
            throw new ResultsException(
                    "the run is incomplete: " + read.manifest().incompleteReason());
        }
        final long failed =
                read.manifest().forks().stream().filter(fork -> !fork.ok()).count();
        if (failed > 0) {
            throw new ResultsException(failed + " of " + read.manifest().forks().size() + " forks failed");
        }
        for (final String name : LEFT_OUT) {
            ScratchDirectory.deleteEntry(made, folder.resolve(name));
        }
        refuseNamesOf(folder);
        return folder;
    }

    /** Packs a checked folder as the named run. Returns the new path of an unpacked folder of that name, if any. */
    Optional<Path> replace(final String name, final Path folder) throws IOException {
        Files.createDirectories(reference);
        PackedRun.write(RunFiles.open(folder), reference.resolve(name + ".zip"));
        if (!Files.exists(of(name))) {
            return Optional.empty();
        }
        // The user unpacked this folder and may have added files, but it would hide the archive.
        final Path backups = Files.createDirectories(reference.resolveSibling("replaced"));
        return Optional.of(Files.move(
                of(name), Files.createTempDirectory(backups, name + '-').resolve(name)));
    }

    /** Names of hosts and users are the run's own to leave out; the path of this tree is only known here. */
    private void refuseNamesOf(final Path folder) throws IOException {
        final String path = home.toAbsolutePath().normalize().toString();
        try (Stream<Path> inside = Files.walk(folder)) {
            for (final Path file : inside.filter(Files::isRegularFile).toList()) {
                // Every byte is a character of Latin-1, so nothing in a histogram's log can break this.
                if (path.length() > 1
                        && Files.readString(file, StandardCharsets.ISO_8859_1).contains(path)) {
                    throw new ResultsException(folder.relativize(file) + " names " + path + ", a path of this machine");
                }
            }
        }
    }
}
