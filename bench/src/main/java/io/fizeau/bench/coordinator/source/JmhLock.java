package io.fizeau.bench.coordinator.source;

import io.fizeau.core.error.TransportException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * JMH's lock file, held for a whole run. JMH would acquire the lock separately for each fork, so another JMH process
 * could start between two forks and make the next fork fail. This class acquires the lock once, and configures JMH to
 * ignore it. The lock is reentrant, so that a caller can hold it over several runs.
 */
public final class JmhLock {
    private static final String IGNORE_LOCK_PROPERTY = "jmh.ignoreLock";
    /** The user's setting, read before this class sets the property. */
    private static final boolean IS_IGNORED = Boolean.getBoolean(IGNORE_LOCK_PROPERTY);

    private static final long RETRY_INTERVAL_MS = 1_000;

    private static final ThreadLocal<Boolean> IS_HELD = ThreadLocal.withInitial(() -> false);

    private JmhLock() {}

    /**
     * Runs work while holding the lock, unless the user set {@code jmh.ignoreLock}. Must be called before JMH's
     * {@code Runner} class is loaded, because {@code Runner} reads that property only once.
     *
     * @param onWaiting is called every second with the number of seconds spent waiting, starting at 0; null to fail
     *     instead of waiting.
     * @throws TransportException if another JMH process holds the lock, or the thread is interrupted while waiting.
     */
    public static <T> T withLock(final @Nullable LongConsumer onWaiting, final Supplier<T> work) {
        return IS_IGNORED || IS_HELD.get()
                ? work.get()
                : withLock(Path.of(System.getProperty("java.io.tmpdir"), "jmh.lock"), onWaiting, work);
    }

    static <T> T withLock(final Path file, final @Nullable LongConsumer onWaiting, final Supplier<T> work) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = lock(channel, onWaiting)) {
            if (lock == null) {
                throw TransportException.badRequest("another JMH is running (it holds " + file
                        + "): concurrent measurements disturb each other; add --wait to start when it has finished");
            }
            if (!file.toFile().setWritable(true, false)) {
                // Another user owns the file and has made it world-writable, as JMH does.
                assert lock.isValid();
            }
            System.setProperty(IGNORE_LOCK_PROPERTY, "true");
            IS_HELD.set(true);
            try {
                return work.get();
            } finally {
                IS_HELD.remove();
            }
        } catch (final IOException e) {
            throw TransportException.badRequest("cannot take JMH's lock " + file + ": " + e.getMessage(), e);
        }
    }

    private static @Nullable FileLock lock(final FileChannel channel, final @Nullable LongConsumer onWaiting)
            throws IOException {
        FileLock lock = channel.tryLock();
        for (long seconds = 0; lock == null && onWaiting != null; seconds++) {
            onWaiting.accept(seconds);
            try {
                Thread.sleep(RETRY_INTERVAL_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                throw TransportException.badRequest("interrupted while another measurement was running", e);
            }
            lock = channel.tryLock();
        }
        return lock;
    }
}
