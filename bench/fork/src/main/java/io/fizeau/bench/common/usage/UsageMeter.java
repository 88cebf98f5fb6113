package io.fizeau.bench.common.usage;

import io.fizeau.bench.common.pin.PinnedThreads;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/** Sums the {@link Usage} of this process, except while it is paused. A reading takes a few system calls. Thread-safe. */
public final class UsageMeter implements AutoCloseable {
    /** While paused, the totals; otherwise the totals minus the readings. */
    private final long[] sums = new long[UsageCounter.values().length];

    private final ThreadMXBean threadBean = ManagementFactory.getThreadMXBean();
    private final NanoClock libraryClock;

    // Guarded by this.
    private long threadCpuNs; // the last reading, which still counts after the thread has ended
    private boolean isRunning;
    private @Nullable Thread messageThread;
    private @Nullable IdleTimer idleTimer;
    private @Nullable WorkTimer workTimer;
    private Optional<SchedStatFile> schedStat = Optional.empty();

    /** Creates a paused meter for one side, whose node has the given threads. */
    public UsageMeter(final WaitModel waitModel, final PinnedThreads threads) {
        this.libraryClock = waitModel.hasBlockingThreads()
                ? new LibraryThreadClock(threads::cpuNsByNodeThread, threads.workerCpuCount())
                : () -> 0;
    }

    /** Resumes or pauses counting. The calling thread becomes the message thread, unless a live thread is that already. */
    public synchronized void setRunning(final boolean shouldRun) {
        if (messageThread == null || !messageThread.isAlive()) {
            close();
            messageThread = Thread.currentThread();
            threadCpuNs = 0;
            idleTimer = IdleTimer.ofCurrentThread();
            workTimer = WorkTimer.ofCurrentThread();
            schedStat = SchedStatFile.ofCurrentThread();
        }
        switchTo(shouldRun);
    }

    private void switchTo(final boolean shouldRun) {
        if (shouldRun != isRunning) {
            addReadings(sums, shouldRun ? -1 : 1);
            isRunning = shouldRun;
        }
    }

    /** Returns the totals so far. */
    public synchronized Usage total() {
        final long[] totals = sums.clone();
        if (isRunning) {
            addReadings(totals, 1);
        }
        return Usage.of(counter -> totals[index(counter)]);
    }

    private void addReadings(final long[] totals, final int sign) {
        final ResourceUsage process = ResourceUsage.read();
        totals[index(UsageCounter.ELAPSED_NS)] += sign * System.nanoTime();
        totals[index(UsageCounter.USER_NS)] += sign * process.userNs();
        totals[index(UsageCounter.KERNEL_NS)] += sign * process.kernelNs();
        totals[index(UsageCounter.WAKE_UPS)] += sign * process.wakeUps();
        totals[index(UsageCounter.PREEMPTIONS)] += sign * process.preemptions();
        totals[index(UsageCounter.LIBRARY_BUSY_NS)] += sign * libraryClock.nanoTime();
        totals[index(UsageCounter.WORK_NS)] += workTimer == null ? 0 : sign * workTimer.workNs();
        totals[index(UsageCounter.HANDLER_BLOCKED_NS)] += sign * HandlerWaits.blockedNs();
        totals[index(UsageCounter.HANDLER_WAITS)] += sign * HandlerWaits.count();
        totals[index(UsageCounter.HANDLER_THREAD_NS)] += sign * HandlerWaits.nextThreadNs();
        if (idleTimer != null && messageThread != null) {
            threadCpuNs = Math.max(threadCpuNs, threadBean.getThreadCpuTime(messageThread.getId()));
            totals[index(UsageCounter.THREAD_CPU_NS)] += sign * threadCpuNs;
            totals[index(UsageCounter.IDLE_NS)] += sign * idleTimer.idleNs();
            totals[index(UsageCounter.WAIT_CPU_NS)] += sign * idleTimer.waitCpuNs();
            totals[index(UsageCounter.SPIN_WAIT_NS)] += sign * idleTimer.spinWaitNs();
        }
        if (schedStat.isPresent()) {
            schedStat.get().update();
            totals[index(UsageCounter.RUN_QUEUE_NS)] += sign * schedStat.get().runQueueNs();
            totals[index(UsageCounter.RUN_QUEUE_OBSERVED_NS)] += sign * System.nanoTime();
        }
    }

    @SuppressWarnings("EnumOrdinal") // a map would box each reading
    private static int index(final UsageCounter counter) {
        return counter.ordinal();
    }

    @Override
    public synchronized void close() {
        switchTo(false);
        schedStat.ifPresent(SchedStatFile::close);
    }
}
