package io.fizeau.transports.loop;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.error.TransportException.NextStep;
import io.fizeau.core.transport.NodeContext;
import io.fizeau.core.transport.ThreadRole;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** The threads that a library runs for a node: made by the node's context, and waited for at the end. Thread-safe. */
public final class OwnThreads implements ThreadFactory {
    /** Between two reports that a thread does not end. */
    static final int REPORT_MS = 5_000;

    private final NodeContext context;
    private final List<Thread> threads = new ArrayList<>(); // under its lock

    /**
     * Starts without any.
     *
     * @param context makes the threads, and hears of one that does not end.
     */
    public OwnThreads(final NodeContext context) {
        this.context = context;
    }

    @Override
    public Thread newThread(final Runnable task) {
        final Thread thread = context.threads(ThreadRole.worker("pool")).newThread(task);
        synchronized (threads) {
            threads.removeIf(each -> each.getState() == Thread.State.TERMINATED);
            threads.add(thread);
        }
        return thread;
    }

    /** Waits until they have ended, whatever it takes: they were told to. Not for the calling thread, if it is one of them. */
    public void join() {
        final List<Thread> all;
        synchronized (threads) {
            all = List.copyOf(threads);
        }
        all.forEach(thread -> join(thread, context));
    }

    /**
     * Waits until a thread has ended, whatever it takes: it was told to. Returns at once if it is the calling thread.
     *
     * @param thread a thread of a node.
     * @param context the node's, which hears of a thread that does not end.
     */
    public static void join(final Thread thread, final NodeContext context) {
        boolean isInterrupted = false;
        while (thread.isAlive() && thread != Thread.currentThread()) {
            try {
                thread.join(REPORT_MS);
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

    /** Says that a thread has not ended within {@link #REPORT_MS}. */
    static void reportBusy(final Thread thread, final NodeContext context) {
        context.errors()
                .onError(new TransportException(
                        NextStep.FAIL_RUN,
                        "node " + context.name() + ": a callback has kept thread " + thread.getName() + " busy for "
                                + REPORT_MS + " ms; close waits for it"));
    }
}
