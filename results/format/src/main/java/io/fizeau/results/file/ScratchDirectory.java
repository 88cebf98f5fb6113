package io.fizeau.results.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Creates and deletes directories for intermediate files. This is the only class in Fizeau that deletes recursively. A
 * marker file identifies a scratch directory, so a later process can delete a directory that a killed process left
 * behind. Deletion never follows symbolic links. All methods are thread-safe and block on file I/O.
 */
public final class ScratchDirectory {
    private static final String MARKER = ".fizeau-scratch";
    private static final int MAX_ATTEMPTS = 20;
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private ScratchDirectory() {}

    /** Creates a uniquely named scratch directory in the system's temporary directory. The caller deletes it. */
    public static Path create(final String prefix) throws IOException {
        return createMarker(Files.createTempDirectory(prefix));
    }

    /** Creates a uniquely named scratch directory in an existing parent. The caller deletes it. */
    public static Path create(final Path parent, final String prefix) throws IOException {
        return createMarker(Files.createTempDirectory(parent, prefix));
    }

    /**
     * Creates a scratch directory at a fixed path, including any missing parent directories. An existing scratch
     * directory at that path is deleted first.
     *
     * @throws IOException if anything other than a scratch directory exists at the path; the path is then left
     *     unchanged.
     */
    public static void recreate(final Path directory) throws IOException {
        delete(directory);
        Files.createDirectories(directory.toAbsolutePath().getParent());
        createMarker(Files.createDirectory(directory));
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
            throw notScratchDirectoryError(directory);
        }
    }

    private static Path createMarker(final Path directory) throws IOException {
        try {
            Files.createFile(directory.resolve(MARKER));
        } catch (final IOException e) {
            // Without its marker, as on a full disk, nothing would ever delete it.
            Files.deleteIfExists(directory);
            throw e;
        }
        return directory;
    }

    private static IOException notScratchDirectoryError(final Path path) {
        return new FileSystemException(
                null, null, path + " is not a scratch directory of Fizeau; move or delete it and try again");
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
