package io.fizeau.transports.aeron;

import io.fizeau.core.error.TransportException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Blocks the close of a node until the polling thread has left its poll. A poll accesses mapped memory, and an
 * access after unmapping crashes the JVM.
 *
 * <p>One thread at a time enters and exits; the guard is not reentrant. Any thread may close.
 *
 * @implNote An IPC poll takes a few nanoseconds, and a full fence would double that. Entering is therefore an
 *     opaque store followed by a load, which the CPU may reorder. Closing compensates by waiting {@link #GRACE_PERIOD_NS}
 *     between setting the closed flag and reading the inside flag. A store drains from the store buffer within
 *     microseconds, and at the latest on a context switch, so after the wait at least one thread sees the other's
 *     flag.
 */
final class PollCloseGuard {
    static final long GRACE_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(2);

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);
    private static final VarHandle INSIDE;

    static {
        try {
            INSIDE = MethodHandles.lookup().findVarHandle(PollCloseGuard.class, "isInside", boolean.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private boolean isInside; // written through INSIDE by the entering thread
    private @Nullable Thread owner; // racy: other threads only compare it with themselves
    private volatile boolean isClosed; // written by the closing thread

    /**
     * Enters the guarded section. If this method returns false, the node is closed and its resources must not be
     * accessed.
     */
    boolean enter() {
        INSIDE.setOpaque(this, true);
        if (isClosed) {
            INSIDE.setRelease(this, false);
            return false;
        }
        return true;
    }

    void exit() {
        INSIDE.setRelease(this, false);
    }

    /** Returns whether a thread is inside the guarded section. Only the polling thread can rely on the result. */
    boolean isInside() {
        return isInside;
    }

    /** Records the calling thread as the polling thread. */
    void recordOwner() {
        owner = Thread.currentThread();
    }

    /** Prevents further entries and waits until the guarded section is empty. */
    void close() {
        if (owner == Thread.currentThread() && isInside) {
            throw TransportException.badRequest(
                    "a node cannot be closed from its own callback: close it after the poll");
        }
        isClosed = true;
        awaitExit(() -> !(boolean) INSIDE.getAcquire(this));
    }

    /**
     * Waits, for at least the grace period, until a thread has left a section that it enters without a fence.
     *
     * @return false if the wait timed out. The timeout is far longer than any valid callback.
     */
    static boolean awaitExit(final BooleanSupplier hasExited) {
        final long startNs = System.nanoTime();
        boolean isInterrupted = false;
        long waitedNs = 0;
        while ((waitedNs < GRACE_PERIOD_NS || !hasExited.getAsBoolean()) && waitedNs < TIMEOUT_NS) {
            LockSupport.parkNanos(GRACE_PERIOD_NS);
            isInterrupted |= Thread.interrupted();
            waitedNs = System.nanoTime() - startNs;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        return hasExited.getAsBoolean();
    }
}
