package io.fizeau.bench.protocol;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The files that a fork leaves for whoever drives JMH: its notes, whose path it is given, and two beside them. Stateless and
 * thread-safe.
 */
public final class ForkFiles {
    private static final ObjectMapper JSON = new ObjectMapper();

    private ForkFiles() {}

    /**
     * What disturbed each measured iteration.
     *
     * @return a file beside it.
     */
    public static Path noise(final Path notes) {
        return notes.resolveSibling(String.valueOf(notes.getFileName()).replace("notes", "noise"));
    }

    /**
     * What the server told of itself. A fork that finds it there need not ask again.
     *
     * @return a file beside it.
     */
    public static Path server(final Path notes) {
        return notes.resolveSibling("server.json");
    }

    /**
     * Writes a file. If that fails, the file is missing and a line in JMH's log says why: notes are not worth a measured fork.
     *
     * @param path the file.
     * @param content what becomes JSON.
     */
    public static void write(final Path path, final Object content) {
        try {
            AtomicFile.write(path, JSON.writeValueAsBytes(content));
        } catch (final IOException e) {
            System.err.println("the notes of this fork cannot be written to " + path + ": " + e);
        }
    }

    /** Replaces files in one step, so that nobody reads half a file, not even after a kill. Stateless and thread-safe. */
    public static final class AtomicFile {
        private AtomicFile() {}

        /**
         * Writes a file, or leaves the old one as it was.
         *
         * @param file the file; its directory must exist.
         * @param bytes its new content.
         * @throws IOException if it cannot be written. What was written of it is removed, and its space on the disk is free again.
         */
        public static void write(final Path file, final byte[] bytes) throws IOException {
            final Path aside = file.resolveSibling(file.getFileName() + "."
                    + Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".tmp");
            try {
                Files.write(aside, bytes, StandardOpenOption.CREATE_NEW);
                Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } catch (final IOException e) {
                try {
                    Files.deleteIfExists(aside);
                } catch (final IOException suppressed) {
                    e.addSuppressed(suppressed);
                }
                throw e;
            }
        }
    }
}
