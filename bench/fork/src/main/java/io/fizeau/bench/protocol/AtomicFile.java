package io.fizeau.bench.protocol;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;

/** Replaces files atomically, so that a reader never sees a partial file, even after a kill. Thread-safe. */
public final class AtomicFile {
    private AtomicFile() {}

    /**
     * Writes a file, or leaves the old one intact.
     *
     * @param file the file; its directory must exist.
     * @throws IOException if the write fails; the temporary file is deleted.
     */
    public static void write(final Path file, final byte[] bytes) throws IOException {
        final Path tempFile = file.resolveSibling(file.getFileName() + "."
                + Long.toHexString(ThreadLocalRandom.current().nextLong()) + ".tmp");
        try {
            Files.write(tempFile, bytes, StandardOpenOption.CREATE_NEW);
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (final IOException e) {
            try {
                Files.deleteIfExists(tempFile);
            } catch (final IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }
}
