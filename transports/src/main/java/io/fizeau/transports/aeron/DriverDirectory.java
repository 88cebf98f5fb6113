package io.fizeau.transports.aeron;

import io.aeron.driver.MediaDriver;
import io.fizeau.core.error.RecoveryAction;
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
     * The open directories of this process by lock file. The map is guarded by its own monitor. These lock files must
     * not be opened again, because closing any descriptor of a file releases all POSIX locks that the process holds on
     * that file.
     */
    private static final Map<Path, DriverDirectory> OPEN_DIRECTORIES = new HashMap<>();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(DriverDirectory::closeAll, "fizeau-aeron-exit"));
        } catch (final IllegalStateException ignored) {
            // The JVM is shutting down. The next process deletes any directory that the caller does not close.
        }
    }

    private final Path path;
    private final Path lockFile;
    private final FileChannel lockChannel;

    private DriverDirectory(final Path path, final Path lockFile, final FileChannel lockChannel) {
        this.path = path;
        this.lockFile = lockFile;
        this.lockChannel = lockChannel;
    }

    /**
     * Creates the directory, replacing a stale one. Throws a {@link TransportException} if any other file exists at the
     * path.
     */
    static DriverDirectory create(final Path path) {
        synchronized (OPEN_DIRECTORIES) {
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
                        RecoveryAction.FAIL_BENCHMARK,
                        "cannot create Aeron directory " + path + ": " + e + "; check permissions and free space",
                        e);
            }
        }
    }

    private static DriverDirectory lockAndCreate(final Path path) throws IOException {
        final Path lockFile = lockFile(path);
        final FileChannel lockChannel =
                FileChannel.open(lockFile, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        try {
            if (lockChannel.tryLock() == null) {
                throw new FileAlreadyExistsException(lockFile.toString());
            }
            // Other processes ignore an empty lock file, because its creator may not have locked it yet.
            lockChannel.write(
                    StandardCharsets.US_ASCII.encode(ProcessHandle.current().pid() + "\n"));
            Files.createDirectory(path);
        } catch (final IOException e) {
            try (lockChannel) {
                Files.delete(lockFile);
            }
            throw e;
        }
        final DriverDirectory directory = new DriverDirectory(path, lockFile, lockChannel);
        OPEN_DIRECTORIES.put(lockFile, directory);
        return directory;
    }

    /** Deletes Aeron's files if a Fizeau process created the directory and has exited. */
    static void deleteIfStale(final Path path) {
        synchronized (OPEN_DIRECTORIES) {
            try {
                final Path lockFile = lockFile(path);
                final BasicFileAttributes lockFileAttributes = readAttributes(lockFile);
                if (OPEN_DIRECTORIES.containsKey(lockFile)
                        || !lockFileAttributes.isRegularFile()
                        || lockFileAttributes.size() == 0) {
                    return;
                }
                try (FileChannel lockChannel =
                        FileChannel.open(lockFile, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
                    // A new owner may have replaced the lock file since it was opened.
                    if (lockChannel.tryLock() != null
                            && Objects.equals(
                                    lockFileAttributes.fileKey(),
                                    readAttributes(lockFile).fileKey())) {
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
        synchronized (OPEN_DIRECTORIES) {
            if (OPEN_DIRECTORIES.remove(lockFile, this)) {
                try (lockChannel) {
                    delete(path, lockFile);
                } catch (final IOException ignored) {
                    // The lock file remains, so the next driver retries.
                }
            }
        }
    }

    private static void closeAll() {
        synchronized (OPEN_DIRECTORIES) {
            // A memory mapping stays valid after its file is deleted, so running driver threads are not affected.
            List.copyOf(OPEN_DIRECTORIES.values()).forEach(DriverDirectory::close);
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

    private static BasicFileAttributes readAttributes(final Path file) throws IOException {
        return Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    }
}
