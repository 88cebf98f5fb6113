package io.fizeau.bench.common.usage;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Estimates the CPU time that a thread spends in polls that do work. Unlike its total less the {@link IdleTimer}, that excludes host
 * stalls and the cost of waking from a sleep, which can exceed the work.
 *
 * <p>Reading the thread's CPU clock is a system call, so only one of several such polls is timed. Only the owning thread reports
 * polls, which does not allocate. Any thread may read the total.
 */
public final class WorkTimer {
    /** A prime, so that the samples do not lock onto one of the few kinds of polls that follow each message. */
    private static final int POLLS_PER_SAMPLE = 7;

    private static final ThreadLocal<WorkTimer> TIMERS =
            ThreadLocal.withInitial(() -> new WorkTimer(ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime));

    private final NanoClock cpuClock;
    private final AtomicLong workNs = new AtomicLong();
    private int pollsUntilSample; // written by the owning thread

    WorkTimer(final NanoClock cpuClock) {
        this.cpuClock = cpuClock;
    }

    /** Returns the timer of the calling thread. */
    public static WorkTimer ofCurrentThread() {
        return TIMERS.get();
    }

    /** Runs a poll, and returns its work count. */
    public int poll(final IntSupplier poll) {
        final long startNs = pollsUntilSample == 0 ? cpuClock.nanoTime() : 0;
        final int workCount = poll.getAsInt();
        if (workCount > 0 && pollsUntilSample-- == 0) {
            final long endNs = cpuClock.nanoTime();
            final long clockNs = cpuClock.nanoTime() - endNs;
            workNs.lazySet(workNs.getPlain() + POLLS_PER_SAMPLE * Math.max(0, endNs - startNs - clockNs));
            pollsUntilSample = POLLS_PER_SAMPLE - 1;
        }
        return workCount;
    }

    long workNs() {
        return workNs.get();
    }
}
