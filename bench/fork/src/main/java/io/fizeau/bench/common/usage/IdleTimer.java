package io.fizeau.bench.common.usage;

import java.lang.management.ManagementFactory;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.openjdk.jmh.annotations.CompilerControl;

/**
 * Estimates the time that a polling thread spends in empty polls. Its CPU time cannot tell, because a spinning thread always
 * looks busy.
 *
 * <p>Reading the clock in every poll would delay the messages. So the timer alternates between timing one empty poll and a
 * block of many. A block without work is idle time. In any other block, each empty poll counts as long as the one that was timed.
 *
 * <p>Only the owning thread reports polls, which does not allocate. Any thread may read the total.
 */
public final class IdleTimer {
    /** Two clock reads in this time cost about 0.3%. */
    private static final long BLOCK_NS = 20_000;

    /** Reading the CPU clock is a minimal system call, and so scales with the host's speed. */
    private static final int MAX_CLOCK_READS_PER_EMPTY_RETRY = 8;

    private static final ThreadLocal<IdleTimer> TIMERS = ThreadLocal.withInitial(
            () -> new IdleTimer(System::nanoTime, ManagementFactory.getThreadMXBean()::getCurrentThreadCpuTime));

    private final NanoClock clock;
    private final NanoClock cpuClock;
    private final AtomicLong waitCpuNs = new AtomicLong();
    private final AtomicLong spinWaitNs = new AtomicLong();
    private final AtomicLong idleNs = new AtomicLong();

    // Written by the owning thread.
    private long blockStartNs;
    private long blockPolls = 1;
    private long remainingPolls = 1;
    private long emptyPollNs;
    private long waitEndCpuNs;
    private boolean hasWorked = true;
    private boolean hasRetried;
    private boolean isSpinWaiting;

    IdleTimer(final NanoClock clock, final NanoClock cpuClock) {
        this.cpuClock = cpuClock;
        this.clock = clock;
        this.blockStartNs = clock.nanoTime();
    }

    /** Returns the timer of the calling thread. */
    public static IdleTimer ofCurrentThread() {
        return TIMERS.get();
    }

    /** Reports that the thread has done something other than an empty poll. */
    public void onWork() {
        hasWorked = true;
    }

    /** Reports a send or a flush that the transport has refused, and in which it may have done work. */
    public void onRetry() {
        hasRetried = true;
    }

    /** Reports a poll, which was empty if its work count is 0. */
    public void onPoll(final int workCount) {
        if (workCount > 0) {
            hasWorked = true;
        } else if (--remainingPolls <= 0) {
            endBlock();
        }
    }

    /**
     * Idles once, after a duty cycle without work. An {@link IdleKind#WAIT} is timed by the thread's CPU clock, at the
     * cost of a system call, because the delivering threads often run on the same CPU meanwhile.
     */
    public void idle(final IdleKind kind, final IdleStrategy strategy) {
        if (kind != IdleKind.WAIT) {
            isSpinWaiting = kind == IdleKind.SPIN_WAIT;
            onPoll(0);
            strategy.idle();
            return;
        }
        final long startCpuNs = hasWorked ? cpuClock.nanoTime() : hasRetried ? startAfterRetry() : waitEndCpuNs;
        strategy.idle();
        waitEndCpuNs = cpuClock.nanoTime();
        waitCpuNs.lazySet(waitCpuNs.getPlain() + waitEndCpuNs - startCpuNs);
        hasWorked = false;
        hasRetried = false;
    }

    /** A refusal that comes at once belongs to the wait. One that takes longer has done work, such as a partial write. */
    private long startAfterRetry() {
        final long nowCpuNs = cpuClock.nanoTime();
        final long clockReadNs = cpuClock.nanoTime() - nowCpuNs;
        return nowCpuNs - waitEndCpuNs > MAX_CLOCK_READS_PER_EMPTY_RETRY * clockReadNs ? nowCpuNs : waitEndCpuNs;
    }

    @CompilerControl(CompilerControl.Mode.DONT_INLINE) // a rare branch must not deoptimise the measured loop
    private void endBlock() {
        final long nowNs = clock.nanoTime();
        final long elapsedNs = nowNs - blockStartNs;
        final long blockIdleNs = hasWorked ? Math.min(elapsedNs, blockPolls * emptyPollNs) : elapsedNs;
        idleNs.lazySet(idleNs.getPlain() + blockIdleNs);
        if (isSpinWaiting) {
            spinWaitNs.lazySet(spinWaitNs.getPlain() + blockIdleNs);
        }
        if (!hasWorked) {
            // The limit keeps one stall from turning the following work into idle time.
            emptyPollNs = Math.min(elapsedNs / blockPolls, 2 * emptyPollNs + 1);
        }
        blockPolls = blockPolls > 1 || emptyPollNs == 0 ? 1 : Math.max(1, BLOCK_NS / Math.max(elapsedNs, emptyPollNs));
        remainingPolls = blockPolls;
        blockStartNs = nowNs;
        hasWorked = false;
    }

    /** Returns the CPU time in {@link IdleKind#WAIT} so far. */
    long waitCpuNs() {
        return waitCpuNs.get();
    }

    /** Returns the elapsed time in {@link IdleKind#SPIN_WAIT} so far. */
    long spinWaitNs() {
        return spinWaitNs.get();
    }

    /** Returns the time in empty polls so far. */
    long idleNs() {
        return idleNs.get();
    }
}
