package io.fizeau.bench.engine;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shutdown hook that lets a run finish cleanly on SIGINT or SIGTERM. The run's thread continues during JVM shutdown.
 * The hook asks that thread to stop, and terminates the child processes so that the thread need not wait for them. The
 * hook then delays the exit until the run has written its files or a timeout expires. Thread-safe.
 */
public final class GracefulShutdown implements AutoCloseable {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    private final Thread hook = new Thread(this::onShutdown, "fizeau-interruption");
    private final CountDownLatch finishedLatch = new CountDownLatch(1);
    private volatile boolean isRequested;
    /** Written by the run's thread, read by the hook. */
    private volatile @Nullable Thread interruptibleThread;

    /** Installs the shutdown hook. */
    public GracefulShutdown() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Returns whether shutdown has been requested. */
    public boolean isRequested() {
        return isRequested;
    }

    /**
     * Runs work that writes no run files. On shutdown, the calling thread is interrupted and the process exits without
     * waiting for it.
     */
    public <T> T runInterruptibly(final Supplier<T> work) {
        interruptibleThread = Thread.currentThread();
        try {
            return work.get();
        } finally {
            interruptibleThread = null;
            Thread.interrupted();
        }
    }

    /** Marks the run as finished. Releases the shutdown hook if it is waiting, and unregisters it otherwise. */
    @Override
    public void close() {
        finishedLatch.countDown();
        if (!isRequested) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (final IllegalStateException ignored) {
                // Shutdown has just begun; the latch releases the hook.
            }
        }
    }

    private void onShutdown() {
        if (finishedLatch.getCount() == 0) {
            return;
        }
        isRequested = true;
        JobControl.onShutdown();
        final Thread thread = interruptibleThread;
        ChildProcesses.terminate();
        if (thread != null) {
            // Other hooks release the thread's resources. The interrupt keeps the thread from acquiring more.
            thread.interrupt();
            return;
        }
        try {
            if (!finishedLatch.await(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                ChildProcesses.terminate();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
