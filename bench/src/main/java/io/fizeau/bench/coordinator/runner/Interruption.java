package io.fizeau.bench.coordinator.runner;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets a run end well when the process is told to end. A signal starts the JVM's shutdown, in which the running thread goes on: the
 * hook asks it to stop, ends the children so that it need not wait for them, and holds the process until the run has put its
 * files in order or a time-out has passed. Thread-safe.
 */
public final class Interruption implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final Thread hook = new Thread(this::onShutdown, "fizeau-interruption");
    private final CountDownLatch finished = new CountDownLatch(1);
    private volatile boolean isRequested;
    /** Written by the thread that runs, read by the hook. */
    private volatile @Nullable Thread interruptible;

    /** Installs it for this process. */
    public Interruption() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /**
     * Whether the process was told to end.
     *
     * @return true from then on.
     */
    public boolean isRequested() {
        return isRequested;
    }

    /**
     * Does something that has no files of the run's to put in order: the process does not wait for its end.
     *
     * @param work what to do.
     * @param <T> what it gives.
     * @return what it gave.
     */
    public <T> T interruptibly(final Supplier<T> work) {
        interruptible = Thread.currentThread();
        try {
            return work.get();
        } finally {
            interruptible = null;
            Thread.interrupted();
        }
    }

    /** The run is over: lets the process end, or removes the hook. */
    @Override
    public void close() {
        finished.countDown();
        if (!isRequested) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (final IllegalStateException ignored) {
                // The shutdown has just begun; the latch lets it pass.
            }
        }
    }

    private void onShutdown() {
        if (finished.getCount() == 0) {
            return;
        }
        isRequested = true;
        JobControl.onShutdown();
        final Thread thread = interruptible;
        Children.end();
        if (thread != null) {
            // Whatever it has open is freed by hooks such as this one, and the sooner it stops the less it opens anew.
            thread.interrupt();
            return;
        }
        try {
            if (!finished.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                Children.end();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The processes this one started, and those that they started: JMH's forks and the servers of these, other builds. Stateless. */
    public static final class Children {
        private static final Duration GRACE = Duration.ofSeconds(2);

        private Children() {}

        /** Ends all of them: first politely, so that they free ports and shared memory, then by force. Waits until they are gone. */
        static void end() {
            // The list is taken first: a grandchild whose parent has ended is no descendant any more.
            end(ProcessHandle.current().descendants().toList());
        }

        /**
         * Ends one of them and those that it started, in the same way. Waits until they are gone, for a few seconds at most.
         *
         * @param process the process; it may have ended.
         */
        public static void end(final Process process) {
            end(Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                    .toList());
        }

        static void end(final List<ProcessHandle> all) {
            all.forEach(ProcessHandle::destroy);
            // A stopped process handles SIGTERM only when it continues.
            all.stream().filter(ProcessHandle::isAlive).forEach(JobControl::resume);
            if (!awaitEnd(all)) {
                all.forEach(ProcessHandle::destroyForcibly);
                awaitEnd(all);
            }
        }

        private static boolean awaitEnd(final List<ProcessHandle> processes) {
            final CompletableFuture<?>[] exits =
                    processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new);
            try {
                CompletableFuture.allOf(exits).get(GRACE.toMillis(), TimeUnit.MILLISECONDS);
                return true;
            } catch (final TimeoutException | ExecutionException e) {
                return false;
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }
}
