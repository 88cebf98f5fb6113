package io.fizeau.bench.common.usage;

import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import org.agrona.collections.MutableLong;

/** Blocks the handlers of this process's server for a service time, and times their waits. Thread-safe. */
public final class HandlerWaits {
    private static final LongAdder BLOCKED_NS = new LongAdder();
    private static final LongAdder COUNT = new LongAdder();
    private static final LongAdder THREAD_NS = new LongAdder();

    /** The end of the thread's last wait. */
    private static final ThreadLocal<MutableLong> LAST_END_NS =
            ThreadLocal.withInitial(() -> new MutableLong(HandlerWaits.intervalStartNs));

    private static volatile long intervalStartNs = System.nanoTime(); // written by the thread that reads the counters

    private HandlerWaits() {}

    /** Parks the calling thread for at least a time, unless it is interrupted. The system's timer adds some tens of microseconds. */
    public static void block(final long timeNs) {
        final long startNs = System.nanoTime();
        long blockedNs = 0;
        while (blockedNs < timeNs && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(timeNs - blockedNs);
            blockedNs = System.nanoTime() - startNs;
        }
        BLOCKED_NS.add(blockedNs);
        COUNT.increment();
    }

    /** Like {@link #block}, on a thread that later messages must wait for. Its time since its last wait counts too. */
    public static void blockDelivery(final long timeNs) {
        final MutableLong lastEndNs = LAST_END_NS.get();
        final long startNs = System.nanoTime();
        block(timeNs);
        final long endNs = System.nanoTime();
        THREAD_NS.add(endNs - startNs + Math.max(0, Math.min(startNs - lastEndNs.get(), startNs - intervalStartNs)));
        lastEndNs.set(endNs);
    }

    static long blockedNs() {
        return BLOCKED_NS.sum();
    }

    static long count() {
        return COUNT.sum();
    }

    /** Returns the elapsed time summed over the threads of {@link #blockDelivery}, and excludes all earlier time from the next reading. */
    static long nextThreadNs() {
        intervalStartNs = System.nanoTime();
        return THREAD_NS.sum();
    }
}
