package io.fizeau.transports.aeron;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.host.HostPlatform;
import io.fizeau.core.host.SharedMemoryFallback;
import io.fizeau.core.transport.Availability;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * The default location and names of the directories of embedded drivers. A name contains the PID and the PID namespace,
 * because containers may share {@code /dev/shm}.
 *
 * <p>Thread-safe.
 */
public final class DriverDirectories {
    private static final Path SHARED_MEMORY_DIRECTORY = Path.of("/dev/shm");
    private static final long MIN_SHARED_MEMORY_BYTES = 1L << 30;
    private static final String PREFIX = "fizeau-aeron-";

    private DriverDirectories() {}

    /**
     * Returns the parent of the driver directories: {@code /dev/shm} if it exists, otherwise the temporary directory.
     * {@link SharedMemoryFallback} names a substitute for a {@code /dev/shm} that is
     * missing or smaller than 1 GiB. {@link #availability()} checks whether the result is usable.
     */
    public static Path parent() {
        // Unlike the free space, the total size is constant, so all processes of a run choose the same directory.
        return parent(SHARED_MEMORY_DIRECTORY.toFile().getTotalSpace(), SharedMemoryFallback.directory());
    }

    /** Chooses the parent. The fallback is opt-in, because writeback to a disk can add to Aeron's latency. */
    static Path parent(final long sharedMemoryBytes, final @Nullable String fallback) {
        if (sharedMemoryBytes < MIN_SHARED_MEMORY_BYTES && fallback != null && !fallback.isEmpty()) {
            return Path.of(fallback);
        }
        return Files.isDirectory(SHARED_MEMORY_DIRECTORY) ? SHARED_MEMORY_DIRECTORY : Path.of(IoUtil.tmpDirName());
    }

    /** Describes a parent other than {@code /dev/shm} on Linux, where that is Aeron's default; otherwise returns an empty string. */
    static String fallback() {
        return !HostPlatform.isLinux() || parent().equals(SHARED_MEMORY_DIRECTORY)
                ? ""
                : "Aeron's buffers are not in /dev/shm, so writeback can delay messages";
    }

    /** Checks whether a driver directory can be created. */
    public static Availability availability() {
        final Path parent = parent();
        return Files.isWritable(parent)
                ? Availability.available()
                : Availability.unavailable(parent
                        + " is not writable, but Aeron's buffers are created there: grant this user write access,"
                        + " or set the option dir to the directory of an external media driver");
    }

    /**
     * Returns the directories of a process's embedded drivers, for reading their counters. The list is empty if the
     * process has none.
     */
    public static List<Path> of(final long pid) {
        final List<Path> result = new ArrayList<>();
        try (DirectoryStream<Path> directories = Files.newDirectoryStream(parent(), prefix(pid) + '*')) {
            directories.forEach(result::add);
            result.removeIf(path -> !Files.isDirectory(path));
        } catch (final IOException | DirectoryIteratorException e) {
            return List.of();
        }
        return result;
    }

    /**
     * Deletes the stale directories in {@link #parent()} and creates a uniquely named directory, which the caller must
     * close.
     *
     * @throws TransportException if the directory cannot be created.
     */
    public static DriverDirectory create() {
        deleteStale(parent());
        final String suffix = Integer.toHexString(ThreadLocalRandom.current().nextInt());
        return DriverDirectory.create(
                parent().resolve(prefix(ProcessHandle.current().pid()) + suffix));
    }

    /** Deletes the directories of processes that have exited. */
    static void deleteStale(final Path parent) {
        try (DirectoryStream<Path> lockFiles =
                Files.newDirectoryStream(parent, PREFIX + '*' + DriverDirectory.LOCK_SUFFIX)) {
            for (final Path lockFile : lockFiles) {
                final String name = lockFile.toString();
                DriverDirectory.deleteIfStale(
                        Path.of(name.substring(0, name.lastIndexOf(DriverDirectory.LOCK_SUFFIX))));
            }
        } catch (final IOException | DirectoryIteratorException ignored) {
            // If the parent is unusable, the error is reported when the new directory is created.
        }
    }

    private static String prefix(final long pid) {
        return PREFIX + pid + '-' + pidNamespace() + '-';
    }

    private static String pidNamespace() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
                    .toString()
                    .replaceAll("\\D", "");
        } catch (final IOException e) {
            return "0"; // not Linux
        }
    }
}
