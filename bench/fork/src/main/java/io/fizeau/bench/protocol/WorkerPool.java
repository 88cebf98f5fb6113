package io.fizeau.bench.protocol;

import io.fizeau.bench.common.usage.Usage;
import io.fizeau.core.error.TransportException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/** A fixed number of threads with one bounded FIFO queue, which run a server's handler. It times its tasks. Thread-safe. */
public final class WorkerPool implements Executor, AutoCloseable {
    /** The name of the benchmark parameter with the number of threads. */
    public static final String PARAM = "workers";

    /** Its value for a handler that runs on the thread that delivers the message. */
    public static final String NONE = "0";

    /** The most tasks that wait for a thread. */
    static final int QUEUE_CAPACITY = 16_384;

    private static final int MAX_WORKERS = 1_024;

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final ThreadPoolExecutor executor;
    private final LongAdder taskCount = new LongAdder();
    private final LongAdder waitNs = new LongAdder();
    private final LongAdder busyNs = new LongAdder();

    /** Starts the threads. */
    public WorkerPool(final int workerCount, final ThreadFactory threadFactory) {
        executor = new ThreadPoolExecutor(
                workerCount,
                workerCount,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(QUEUE_CAPACITY),
                task -> {
                    final Thread thread = threadFactory.newThread(task);
                    threads.add(thread);
                    return thread;
                },
                this::awaitRoom);
        executor.prestartAllCoreThreads();
    }

    /** Returns the number of threads of a row. Throws a {@link TransportException} if it is invalid. */
    public static int workerCount(final Map<String, String> params) {
        return parse(params.getOrDefault(PARAM, NONE));
    }

    /** Parses a number of threads. Throws a {@link TransportException} if it is invalid. */
    public static int parse(final String text) {
        if (!text.matches("\\d{1,4}") || Integer.parseInt(text) > MAX_WORKERS) {
            throw TransportException.badRequest(
                    PARAM + '=' + text + " must be a whole number from 1 to " + MAX_WORKERS + ", or 0 for no pool");
        }
        return Integer.parseInt(text);
    }

    /** Runs a library's task. Blocks while the queue is full, so that the library stops reading. */
    @Override
    public void execute(final Runnable task) {
        new Task() {
            @Override
            void work() {
                task.run();
            }
        }.submit();
    }

    /** A worker that waited for room could wait for itself. */
    private void awaitRoom(final Runnable task, final ThreadPoolExecutor pool) {
        if (threads.contains(Thread.currentThread())) {
            task.run();
            return;
        }
        try {
            boolean isQueued = false;
            while (!isQueued && !pool.isShutdown()) {
                isQueued = pool.getQueue().offer(task, 1, TimeUnit.SECONDS);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns a server's usage with the totals of the finished tasks. */
    public Usage addTo(final Usage usage) {
        final long cpuNs = threads.stream()
                .mapToLong(thread ->
                        Math.max(0, ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.getId())))
                .sum();
        return Usage.of(counter -> switch (counter) {
            case WORKER_TASKS -> taskCount.sum();
            case WORKER_WAIT_NS -> waitNs.sum();
            case WORKER_BUSY_NS -> busyNs.sum();
            case WORKER_CPU_NS -> cpuNs;
            default -> usage.get(counter);
        });
    }

    /** Discards the waiting tasks, and interrupts the running ones. */
    @Override
    public void close() {
        executor.shutdownNow();
    }

    /** A task that can be submitted again once its work has ended. */
    abstract class Task implements Runnable {
        private long submittedNs; // published by the queue

        abstract void work();

        final void submit() {
            submittedNs = System.nanoTime();
            executor.execute(this);
        }

        @Override
        public final void run() {
            final long startNs = System.nanoTime();
            waitNs.add(startNs - submittedNs);
            work();
            busyNs.add(System.nanoTime() - startNs);
            taskCount.increment();
        }
    }
}
