package io.fizeau.bench.protocol;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The files that a fork writes for the coordinator: the notes file, which holds the fork's metadata, and its sibling
 * files. Thread-safe.
 */
public final class ForkFiles {

    private ForkFiles() {}

    /** Returns the sibling file with the profiles of a fork of {@code --flamegraph}. */
    public static Path profileFile(final Path notesFile) {
        return notesFile.resolveSibling("profile.json");
    }

    /** Returns the sibling file with the server's manifest. If it exists, a fork need not fetch the manifest again. */
    public static Path serverManifestFile(final Path notesFile) {
        return notesFile.resolveSibling("server.json");
    }

    /** Returns the sibling file with the report of one zero-based part of a shared fork. */
    public static Path partFile(final Path notesFile, final int part) {
        return notesFile.resolveSibling("part-" + part + ".json");
    }

    /** Replaces a file. A failure is only printed to JMH's log, because it must not fail a measured fork. */
    public static void write(final Path path, final String content) {
        try {
            AtomicFile.write(path, content.getBytes(StandardCharsets.UTF_8));
        } catch (final IOException e) {
            System.err.println("cannot write the notes of this fork to " + path + ": " + e);
        }
    }

    /** Returns the finished histogram logs and tables in a fork's directory. */
    public static List<Path> resultFiles(final Path forkDirectory) {
        try (Stream<Path> files = Files.list(forkDirectory)) {
            return files.filter(file -> String.valueOf(file.getFileName()).matches("\\d+-.*\\.(hlog|csv)"))
                    .sorted()
                    .toList();
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the files of a fork: " + e.getMessage(), e);
        }
    }
}
