package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;
import io.fizeau.core.error.NextStep;
import io.fizeau.core.error.TransportException;
import io.fizeau.transports.file.OwnedFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Exclusive ownership of the directory of an embedded media driver. Aeron deletes its directory recursively at every
 * start, so a driver may only start in a directory that this class has just created.
 *
 * <p>The owner holds a file lock on the sibling {@code DIR.fizeau-lock}. An unlocked lock file proves that Fizeau created
 * the directory and that its process has exited. Unlike a PID or a heartbeat, this also holds across PID namespaces and
 * for suspended processes. Thread-safe; methods block on file I/O, but never wait for a file lock.
 */
public final class DriverDirectory implements AutoCloseable {
    static final String LOCK_SUFFIX = ".fizeau-lock";

    /**
     * The directories of this process by lock file, guarded by itself. Their lock files must not be opened again:
     * closing any descriptor of a file releases the POSIX locks of the process on it.
     */
    private static final Map<Path, DriverDirectory> OPEN = new HashMap<>();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(DriverDirectory::closeAll, "fizeau-aeron-exit"));
        } catch (final IllegalStateException ignored) {
            // The JVM is shutting down. The next process deletes what the caller does not close.
        }
    }

    private final Path path;
    private final Path lockFile;
    private final FileChannel lock;

    private DriverDirectory(final Path path, final Path lockFile, final FileChannel lock) {
        this.path = path;
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /** Creates the directory, replacing a stale one. Throws a {@link TransportException} if anything else is there. */
    static DriverDirectory create(final Path path) {
        synchronized (OPEN) {
            try {
                deleteIfStale(path);
                if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                    throw new FileAlreadyExistsException(path.toString());
                }
                Files.createDirectories(path.toAbsolutePath().getParent());
                return lockAndCreate(path);
            } catch (final FileAlreadyExistsException e) {
                throw TransportException.badRequest(
                        "Aeron directory " + path + " is taken: " + e.getFile()
                                + " exists, and a new media driver would delete it; set dir to a path that does not exist",
                        e);
            } catch (final IOException e) {
                throw new TransportException(
                        NextStep.FAIL_RUN,
                        "cannot create Aeron directory " + path + ": " + e + "; check permissions and free space",
                        e);
            }
        }
    }

    private static DriverDirectory lockAndCreate(final Path path) throws IOException {
        final Path lockFile = lockFile(path);
        final FileChannel lock = FileChannel.open(lockFile, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            if (lock.tryLock() == null) {
                throw new FileAlreadyExistsException(lockFile.toString());
            }
            // Other processes ignore an empty lock file, because its creator may not have locked it yet.
            lock.write(StandardCharsets.US_ASCII.encode(ProcessHandle.current().pid() + "\n"));
            Files.createDirectory(path);
        } catch (final IOException e) {
            try (lock) {
                Files.delete(lockFile);
            }
            throw e;
        }
        final DriverDirectory directory = new DriverDirectory(path, lockFile, lock);
        OPEN.put(lockFile, directory);
        return directory;
    }

    /** Deletes Aeron's files if a Fizeau process created the directory and has exited. */
    static void deleteIfStale(final Path path) {
        synchronized (OPEN) {
            try {
                final Path lockFile = lockFile(path);
                final BasicFileAttributes found = attributes(lockFile);
                if (OPEN.containsKey(lockFile) || !found.isRegularFile() || found.size() == 0) {
                    return;
                }
                try (FileChannel lock =
                        FileChannel.open(lockFile, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                    // A new owner may have replaced the lock file since it was opened.
                    if (lock.tryLock() != null
                            && Objects.equals(
                                    found.fileKey(), attributes(lockFile).fileKey())) {
                        delete(path, lockFile);
                    }
                }
            } catch (final IOException | OverlappingFileLockException ignored) {
                // Without the lock there is no proof that the directory is stale.
            }
        }
    }

    /** Returns the path by which clients find the driver. */
    public Path path() {
        return path;
    }

    /** Starts a driver in this directory. Call it at most once, and close the driver before this directory. */
    public MediaDriver launch(final MediaDriver.Context context) {
        return MediaDriver.launch(context.aeronDirectoryName(path.toString())
                .warnIfDirectoryExists(false)
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(false));
    }

    /** Deletes Aeron's files, and the directory unless it contains other files. Releases the lock. Idempotent. */
    @Override
    public void close() {
        synchronized (OPEN) {
            if (OPEN.remove(lockFile, this)) {
                try (lock) {
                    delete(path, lockFile);
                } catch (final IOException ignored) {
                    // The lock file remains, so the next driver retries.
                }
            }
        }
    }

    private static void closeAll() {
        synchronized (OPEN) {
            // Mappings outlive the names of their files, so running driver threads are not affected.
            List.copyOf(OPEN.values()).forEach(DriverDirectory::close);
        }
    }

    private static void delete(final Path path, final Path lockFile) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            OwnedFiles.delete(path.resolve("publications"), "*.logbuffer");
            OwnedFiles.delete(path.resolve("images"), "*.logbuffer");
            OwnedFiles.delete(path, "{cnc.dat,loss-report.dat}");
        }
        Files.deleteIfExists(lockFile);
    }

    private static Path lockFile(final Path path) throws IOException {
        return path.toAbsolutePath().resolveSibling(".").toRealPath().resolve(path.getFileName() + LOCK_SUFFIX);
    }

    private static BasicFileAttributes attributes(final Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }
}
