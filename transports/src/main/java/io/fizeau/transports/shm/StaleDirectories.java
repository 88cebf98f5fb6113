package io.fizeau.transports.shm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * Removes the directory of a dead listener. A new listener may take over the path at any time, so the directory is
 * first renamed and then checked under its private name. Stateless.
 */
final class StaleDirectories {
    private StaleDirectories() {}

    /**
     * Removes the stale directory found at a path.
     *
     * @return true if the path is free, false if it is now occupied by something else.
     * @throws IOException if the rename fails.
     */
    static boolean remove(final Path path, final ProcessIdentity self) throws IOException {
        final Path tombstonePath = ListenerDirectory.uniqueSibling(path, "gone");
        try {
            Files.move(path, tombstonePath, StandardCopyOption.ATOMIC_MOVE);
        } catch (final NoSuchFileException e) {
            return true; // removed concurrently
        }
        if (!isDead(tombstonePath, self)) {
            restore(tombstonePath, path);
            return false;
        }
        ListenerDirectory.delete(tombstonePath);
        if (Files.exists(tombstonePath)) {
            restore(tombstonePath, path); // it contains the user's files
            return false;
        }
        return true;
    }

    private static boolean isDead(final Path directory, final ProcessIdentity self) {
        try {
            return !ProcessMonitor.isAlive(ListenerDirectory.read(directory).owner(), self);
        } catch (final IOException e) {
            return false;
        }
    }

    /**
     * Renames a directory back, unless the path has been taken meanwhile. A listener's directory is never empty, so
     * the rename cannot replace one. On failure the directory is left in place, because it is not ours to delete.
     */
    static void restore(final Path tombstonePath, final Path path) {
        try {
            Files.move(tombstonePath, path, StandardCopyOption.ATOMIC_MOVE);
        } catch (final IOException e) {
            return; // the path was taken concurrently
        }
    }
}
