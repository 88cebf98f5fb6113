package io.fizeau.core.simple;

import java.lang.invoke.ConstantBootstraps;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A reentrant spin lock that is contended only when another thread closes. It is on the path of every send, where it costs
 * one CAS; {@code ReentrantLock} and a monitor need a second atomic operation or fence to wake waiters.
 */
final class OwnerLock {
    private static final VarHandle OWNER = ConstantBootstraps.fieldVarHandle(
            MethodHandles.lookup(), "owner", VarHandle.class, OwnerLock.class, long.class);

    private long owner; // a thread ID, or 0; an ID needs no GC barrier
    private volatile @Nullable Thread waiter; // written by a thread that found the lock taken

    /** Blocks until the calling thread holds the lock. Returns the argument for {@link #release}. */
    boolean acquire() {
        final long threadId = Thread.currentThread().getId();
        if (owner == threadId) {
            return false;
        }
        if (waiter != null || !OWNER.compareAndSet(this, 0L, threadId)) {
            acquireContended(threadId);
        }
        return true;
    }

    /** Lets a waiting thread go first, because a spinning poller would otherwise starve it. */
    private synchronized void acquireContended(final long threadId) {
        waiter = Thread.currentThread();
        while (!OWNER.compareAndSet(this, 0L, threadId)) {
            LockSupport.parkNanos(1);
        }
        waiter = null;
    }

    void release(final boolean isOutermost) {
        if (isOutermost) {
            OWNER.setRelease(this, 0L);
        }
    }

    boolean isHeldByCurrentThread() {
        return owner == Thread.currentThread().getId();
    }
}
