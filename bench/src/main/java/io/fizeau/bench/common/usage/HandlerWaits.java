package io.fizeau.bench.common.usage;

import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Blocks the handlers of this process's server for a service time, and counts their waits. Thread-safe. */
public final class HandlerWaits {
    /** A handler that blocks again sooner than this, and than a third of its last wait, had its next message waiting. */
    private static final long MAX_QUEUED_GAP_NS = 200_000;

    private static final LongAdder BLOCKED_NS = new LongAdder();
    private static final LongAdder COUNT = new LongAdder();
    private static final LongAdder QUEUED_COUNT = new LongAdder();

    /** The time until which the thread's next wait counts as queued. */
    private static final ThreadLocal<long[]> QUEUED_UNTIL_NS =
            ThreadLocal.withInitial(() -> new long[] {System.nanoTime() - 1});

    private HandlerWaits() {}

    /** Parks the calling thread for at least a time, unless it is interrupted. The system's timer adds some tens of microseconds. */
    public static void block(final long timeNs) {
        final long[] queuedUntilNs = QUEUED_UNTIL_NS.get();
        final long startNs = System.nanoTime();
        long blockedNs = 0;
        while (blockedNs < timeNs && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(timeNs - blockedNs);
            blockedNs = System.nanoTime() - startNs;
        }
        BLOCKED_NS.add(blockedNs);
        COUNT.increment();
        QUEUED_COUNT.add(startNs - queuedUntilNs[0] < 0 ? 1 : 0);
        queuedUntilNs[0] = startNs + blockedNs + Math.min(MAX_QUEUED_GAP_NS, blockedNs / 3);
    }

    static long blockedNs() {
        return BLOCKED_NS.sum();
    }

    static long count() {
        return COUNT.sum();
    }

    static long queuedCount() {
        return QUEUED_COUNT.sum();
    }
}
