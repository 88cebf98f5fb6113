package io.fizeau.transports.loop;

import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.transport.NodeContext;

/** Joins the threads of a node, and reports those that do not terminate. Stateless. */
public final class NodeThreads {
    /** Interval between reports of a thread that has not terminated. */
    static final int REPORT_INTERVAL_MS = 5_000;

    private NodeThreads() {}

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
