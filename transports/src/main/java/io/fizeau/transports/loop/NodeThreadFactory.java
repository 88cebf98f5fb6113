package io.fizeau.transports.loop;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * A factory for the threads of a third-party library. It creates the threads through the node's context and joins them
 * on shutdown. Thread-safe.
 */
public final class NodeThreadFactory implements ThreadFactory {
    /** Interval between reports of a thread that has not terminated. */
    static final int REPORT_INTERVAL_MS = 5_000;

    private final NodeContext context;
    private final List<Thread> threads = new ArrayList<>(); // guarded by itself

    /**
     * Creates a factory.
     *
     * @param context creates the threads and receives reports of threads that do not terminate.
     */
    public NodeThreadFactory(final NodeContext context) {
        this.context = context;
    }

    @Override
    public Thread newThread(final Runnable task) {
        final Thread thread = context.threads(ThreadRole.worker("pool")).newThread(task);
        synchronized (threads) {
            threads.removeIf(existing -> existing.getState() == Thread.State.TERMINATED);
            threads.add(thread);
        }
        return thread;
    }

    /** Waits uninterruptibly for all threads except the current one to terminate. They must have been asked to stop. */
    public void join() {
        final List<Thread> snapshot;
        synchronized (threads) {
            snapshot = List.copyOf(threads);
        }
        snapshot.forEach(thread -> join(thread, context));
    }

    /**
     * Waits uninterruptibly for a thread that was asked to stop. Returns immediately if it is the current thread.
     *
     * @param context receives reports while the thread does not terminate.
     */
    public static void join(final Thread thread, final NodeContext context) {
        boolean isInterrupted = false;
        while (thread.isAlive() && thread != Thread.currentThread()) {
            try {
                thread.join(REPORT_INTERVAL_MS);
                if (thread.isAlive()) {
                    reportBusy(thread, context);
                }
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** Reports that a thread has not terminated within {@link #REPORT_INTERVAL_MS}. */
    static void reportBusy(final Thread thread, final NodeContext context) {
        context.errors()
                .onError(new TransportException(
                        RecoveryAction.FAIL_BENCHMARK,
                        "node " + context.name() + ": a callback has kept thread " + thread.getName() + " busy for "
                                + REPORT_INTERVAL_MS + " ms; close waits for it"));
    }
}
