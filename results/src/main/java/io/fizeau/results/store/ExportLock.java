package io.fizeau.results.store;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Lets one export at a time write to a directory. The operating system releases the lock of a process that dies. */
final class ExportLock implements AutoCloseable {
    private static final String FILE = ".lock";
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private final FileChannel channel;

    private ExportLock(final FileChannel channel) {
        this.channel = channel;
    }

    /** Creates the directory, and blocks until no other export writes to it. An interrupt ends the wait with an I/O error. */
    static ExportLock acquire(final Path directory, final ExportProgress progress) {
        try {
            Files.createDirectories(directory);
            final ExportLock lock = new ExportLock(
                    FileChannel.open(directory.resolve(FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            try {
                if (!lock.tryLock()) {
                    progress.onWait(directory);
                    lock.await();
                }
            } catch (final IOException | RuntimeException e) {
                lock.close();
                throw e;
            }
            return lock;
        } catch (final IOException e) {
            throw WriteFailure.of(directory, e);
        }
    }

    /** {@link FileChannel#lock} would not wait for a holder in the same JVM. */
    private void await() throws IOException {
        do {
            LockSupport.parkNanos(RETRY_DELAY_NS);
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("interrupted while waiting for another export");
            }
        } while (!tryLock());
    }

    private boolean tryLock() throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (final OverlappingFileLockException ignored) {
            return false;
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
