package io.fizeau.bench.coordinator.runner;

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
 * JMH's own lock, held for a whole run. JMH takes it anew for each fork, so that another JMH could start between two of ours and
 * fail the next one; so we take it once and tell JMH to leave it alone.
 */
public final class JmhLock {
    private static final String IGNORE = "jmh.ignoreLock";
    /** What the user said, before this class tells JMH the same. */
    private static final boolean IS_IGNORED = Boolean.getBoolean(IGNORE);

    private static final long PERIOD_MS = 1_000;

    private JmhLock() {}

    /**
     * Does something while no other JMH runs, unless the user told JMH to ignore its lock. To be called before JMH's Runner is
     * loaded, which reads the property once.
     *
     * @param onWaiting is told each second for how many seconds it has waited until another JMH ends, from 0; null if it does not wait.
     * @param work what to do.
     * @param <T> what it gives.
     * @return what it gave.
     * @throws TransportException if another JMH holds the lock, or the thread is interrupted while it waits.
     */
    public static <T> T holding(final @Nullable LongConsumer onWaiting, final Supplier<T> work) {
        return IS_IGNORED
                ? work.get()
                : holding(Path.of(System.getProperty("java.io.tmpdir"), "jmh.lock"), onWaiting, work);
    }

    static <T> T holding(final Path file, final @Nullable LongConsumer onWaiting, final Supplier<T> work) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = lock(channel, onWaiting)) {
            if (lock == null) {
                throw TransportException.badRequest("another JMH is running (it holds " + file
                        + "): two measurements at a time disturb each other; add --wait to start when it has ended");
            }
            if (!file.toFile().setWritable(true, false)) {
                // Not our file: whoever made it has made it writable for all, as JMH does too.
                assert lock.isValid();
            }
            System.setProperty(IGNORE, "true");
            return work.get();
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
                Thread.sleep(PERIOD_MS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                throw TransportException.badRequest("interrupted while another measurement was running", e);
            }
            lock = channel.tryLock();
        }
        return lock;
    }
}
