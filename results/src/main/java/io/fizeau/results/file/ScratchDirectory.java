package io.fizeau.results.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Directories that Fizeau creates for intermediate files, and the only recursive delete in Fizeau. A marker file
 * identifies a scratch directory, so a later process can delete one that a killed process left. Deleting never follows
 * symbolic links. All methods are thread-safe and block on file I/O.
 */
public final class ScratchDirectory {
    private static final String MARKER = ".fizeau-scratch";
    private static final int MAX_ATTEMPTS = 20;
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private ScratchDirectory() {}

    /** Creates a uniquely named scratch directory in the system's temporary directory. The caller deletes it. */
    public static Path create(final String prefix) throws IOException {
        return mark(Files.createTempDirectory(prefix));
    }

    /** Creates a uniquely named scratch directory in an existing parent. The caller deletes it. */
    public static Path create(final Path parent, final String prefix) throws IOException {
        return mark(Files.createTempDirectory(parent, prefix));
    }

    /**
     * Creates a scratch directory at a fixed path, with missing parents. Deletes a previous scratch directory there.
     *
     * @throws IOException if anything else exists at the path; it is unchanged.
     */
    public static void recreate(final Path directory) throws IOException {
        delete(directory);
        Files.createDirectories(directory.toAbsolutePath().getParent());
        mark(Files.createDirectory(directory));
    }

    /** Returns whether the path is a scratch directory. A symbolic link to one is not. */
    public static boolean exists(final Path directory) {
        return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                && Files.isRegularFile(directory.resolve(MARKER), LinkOption.NOFOLLOW_LINKS);
    }

    /**
     * Deletes a scratch directory recursively. Does nothing if the path does not exist.
     *
     * @throws IOException if the path is not a scratch directory, or a file cannot be deleted.
     */
    public static void delete(final Path directory) throws IOException {
        if (exists(directory)) {
            deleteWithRetries(directory);
        } else if (Files.exists(directory, LinkOption.NOFOLLOW_LINKS)) {
            throw notOwned(directory);
        }
    }

    /**
     * Deletes a file or subtree of a scratch directory. Does nothing if the entry does not exist.
     *
     * @throws IOException if the entry resolves to a path outside the scratch directory, or cannot be deleted.
     */
    public static void deleteEntry(final Path directory, final Path entry) throws IOException {
        if (Files.exists(entry)) {
            if (!exists(directory) || !entry.toRealPath().startsWith(directory.toRealPath())) {
                throw notOwned(entry);
            }
            deleteWithRetries(entry);
        }
    }

    private static Path mark(final Path directory) throws IOException {
        Files.createFile(directory.resolve(MARKER));
        return directory;
    }

    private static IOException notOwned(final Path path) {
        return new IOException(path + " is not a scratch directory of Fizeau; move or delete it and try again");
    }

    /** Retries because an exiting child process may still create files, or another process may delete the same tree. */
    private static void deleteWithRetries(final Path root) throws IOException {
        for (int attempt = 1; Files.exists(root, LinkOption.NOFOLLOW_LINKS); attempt++) {
            try {
                deleteTree(root);
            } catch (final DirectoryNotEmptyException | NoSuchFileException | UncheckedIOException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new IOException(root + " cannot be deleted: " + e.getMessage(), e);
                }
                LockSupport.parkNanos(RETRY_DELAY_NS);
            }
        }
    }

    private static void deleteTree(final Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            // The marker is deleted last, so that an interrupted delete can be resumed.
            try (Stream<Path> entries = Files.list(path)) {
                for (final Path entry : entries.sorted(Comparator.comparing(each -> each.endsWith(MARKER)))
                        .toList()) {
                    deleteTree(entry);
                }
            }
        }
        Files.deleteIfExists(path);
    }
}
