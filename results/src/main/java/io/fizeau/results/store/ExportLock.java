package io.fizeau.results.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets one export at a time write to a directory. The holder deletes the lock's file at its end. The operating system releases the
 * lock of a process that dies.
 */
final class ExportLock implements AutoCloseable {
    private static final String FILE = ".lock";
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final Path file;
    private final FileChannel channel;

    private ExportLock(final Path file, final FileChannel channel) {
        this.file = file;
        this.channel = channel;
    }

    /** Creates the directory, and blocks until no other export writes to it. An interrupt ends the wait with an I/O error. */
    static ExportLock acquire(final Path directory, final ExportProgress progress) {
        final Path file = directory.resolve(FILE);
        try {
            Files.createDirectories(directory);
            while (true) {
                final Optional<Object> before = identity(file);
                final FileChannel channel = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
                boolean isHeld = false;
                try {
                    await(channel, () -> progress.onWait(directory));
                    // A lock on a file that the previous holder has deleted does not exclude other exports.
                    isHeld = before.isPresent() && before.equals(identity(file));
                } finally {
                    if (!isHeld) {
                        channel.close();
                    }
                }
                if (isHeld) {
                    return new ExportLock(file, channel);
                }
            }
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
    }

    /** Returns what tells a file from a later one at the same path; empty if there is none. */
    private static Optional<Object> identity(final Path file) throws IOException {
        try {
            final Object key =
                    Files.readAttributes(file, BasicFileAttributes.class).fileKey();
            return Optional.of(key == null ? file : key);
        } catch (final NoSuchFileException ignored) {
            return Optional.empty();
        }
    }

    /** {@link FileChannel#lock} would not wait for a holder in the same JVM. */
    private static void await(final FileChannel channel, final Runnable onWait) throws IOException {
        while (!tryLock(channel)) {
            onWait.run();
            LockSupport.parkNanos(RETRY_DELAY_NS);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted while waiting for another export");
            }
        }
    }

    private static boolean tryLock(final FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (final OverlappingFileLockException ignored) {
            return false;
        }
    }

    @Override
    public void close() {
        try (channel) {
            Files.deleteIfExists(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
