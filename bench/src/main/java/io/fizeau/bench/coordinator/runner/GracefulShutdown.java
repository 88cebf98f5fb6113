package io.fizeau.bench.coordinator.runner;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A shutdown hook that lets a run finish cleanly on SIGINT or SIGTERM. The run's thread continues during JVM shutdown.
 * The hook asks it to stop, terminates the child processes so that it need not wait for them, and delays the exit until
 * the run has written its files or a timeout expires. Thread-safe.
 */
public final class GracefulShutdown implements AutoCloseable {
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(30);

    private final Thread hook = new Thread(this::onShutdown, "fizeau-interruption");
    private final CountDownLatch finished = new CountDownLatch(1);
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
    public <T> T interruptibly(final Supplier<T> work) {
        interruptibleThread = Thread.currentThread();
        try {
            return work.get();
        } finally {
            interruptibleThread = null;
            Thread.interrupted();
        }
    }

    /** Marks the run as finished. Releases a waiting hook, or removes it. */
    @Override
    public void close() {
        finished.countDown();
        if (!isRequested) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (final IllegalStateException ignored) {
                // Shutdown has just begun; the latch releases the hook.
            }
        }
    }

    private void onShutdown() {
        if (finished.getCount() == 0) {
            return;
        }
        isRequested = true;
        JobControl.onShutdown();
        final Thread thread = interruptibleThread;
        ChildProcesses.terminate();
        if (thread != null) {
            // Other hooks release the thread's resources. Interrupting it early keeps it from opening more.
            thread.interrupt();
            return;
        }
        try {
            if (!finished.await(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                ChildProcesses.terminate();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
