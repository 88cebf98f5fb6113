package io.fizeau.bench.protocol;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The files that a fork writes for the coordinator: the notes file, which holds the fork's metadata, and its sibling
 * files. Thread-safe.
 */
public final class ForkFiles {
    private static final ObjectMapper JSON = new ObjectMapper();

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

    /** Writes an object as JSON. A failure is only printed to JMH's log, because it must not fail a measured fork. */
    public static void write(final Path path, final Object content) {
        try {
            AtomicFile.write(path, JSON.writeValueAsBytes(content));
        } catch (final IOException e) {
            System.err.println("cannot write the notes of this fork to " + path + ": " + e);
        }
    }
}
