package io.fizeau.core.tck.rig;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** Bounded waits with backoff. */
public final class Await {
    private static final long MAX_PARK_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private Await() {}

    /** Creates an idle strategy for one thread, tuned for a client and a server that share two cores. */
    public static IdleStrategy newIdleStrategy() {
        return new BackoffIdleStrategy(20, 20, 1_000, MAX_PARK_NS);
    }

    /**
     * Runs a duty cycle until a condition is true, and fails the test on timeout.
     *
     * @param description the awaited event, for the failure message.
     * @param work the duty cycle, which returns its work count.
     * @param details additional text for the failure message, evaluated only on failure.
     */
    public static void until(
            final String description,
            final long timeoutNs,
            final BooleanSupplier condition,
            final IntSupplier work,
            final Supplier<String> details) {
        until(description, timeoutNs, condition, work, () -> 0, details);
    }

    /**
     * Runs a duty cycle until a condition is true, and fails the test if progress stops.
     *
     * @param description the awaited event, for the failure message.
     * @param timeoutNs the maximum time without progress.
     * @param work the duty cycle, which returns its work count.
     * @param progress a counter whose every change restarts the timeout.
     * @param details additional text for the failure message, evaluated only on failure.
     */
    public static void until(
            final String description,
            final long timeoutNs,
            final BooleanSupplier condition,
            final IntSupplier work,
            final LongSupplier progress,
            final Supplier<String> details) {
        long startNs = System.nanoTime();
        long lastProgress = progress.getAsLong();
        final IdleStrategy idle = newIdleStrategy();
        while (!condition.getAsBoolean()) {
            final long currentProgress = progress.getAsLong();
            if (currentProgress != lastProgress) {
                lastProgress = currentProgress;
                startNs = System.nanoTime();
            }
            if (System.nanoTime() - startNs > timeoutNs) {
                throw new AssertionError("timed out after " + TimeUnit.NANOSECONDS.toMillis(timeoutNs)
                        + " ms waiting for " + description + details.get());
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new AssertionError("interrupted while waiting for " + description + details.get());
            }
            idle.idle(work.getAsInt());
        }
    }

    /** Runs a duty cycle for the given time, and at least once. */
    public static void runFor(final long durationNs, final IntSupplier work) {
        final long startNs = System.nanoTime();
        do {
            if (work.getAsInt() == 0) {
                LockSupport.parkNanos(MAX_PARK_NS);
            }
        } while (System.nanoTime() - startNs < durationNs);
    }
}
