package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.common.usage.SideCpuClock;
import io.fizeau.bench.common.usage.UsageMeter;
import io.fizeau.bench.common.usage.WaitModel;
import java.util.HashSet;
import java.util.Set;

/**
 * The CPU time, allocation and poll counts of a server, excluding pauses between time slices. Thread-safe.
 */
final class ServerCosts implements AutoCloseable {
    private final UsageMeter usage;
    private final SideCpuClock cpuClock;
    private final PinnedThreads threads;
    private final Set<PollCounter> pollCounters = new HashSet<>();
    private final PollCounter retiredCounter = new PollCounter();
    private volatile boolean isPaused;

    // While paused, these fields hold the totals; otherwise the totals minus the current readings. Guarded by this.
    private long cpuNs;
    private long allocatedBytes;
    private long polls;
    private long usefulPolls;

    ServerCosts(final WaitModel waitModel, final PinnedThreads threads, final boolean ownsProcess) {
        this.usage = new UsageMeter(waitModel, threads);
        this.threads = threads;
        this.cpuClock = new SideCpuClock(threads, ownsProcess);
    }

    /** Returns a counter for one polling thread. */
    synchronized PollCounter newPollCounter() {
        final PollCounter counter = new PollCounter();
        pollCounters.add(counter);
        return counter;
    }

    /** Retains the counts of a terminating thread. */
    synchronized void retire(final PollCounter counter) {
        pollCounters.remove(counter);
        retiredCounter.add(counter.polls(), counter.usefulPolls());
    }

    /** Pauses or resumes counting. Allocations made by this call on a serving thread are not counted. */
    synchronized void setPaused(final boolean shouldPause) {
        if (shouldPause && !isPaused) {
            allocatedBytes += threads.allocatedBytes();
            addReadings(1);
        }
        usage.setRunning(!shouldPause);
        if (!shouldPause && isPaused) {
            addReadings(-1);
            allocatedBytes -= threads.allocatedBytes();
        }
        isPaused = shouldPause;
    }

    private void addReadings(final int sign) {
        cpuNs += sign * cpuClock.nanoTime();
        polls += sign * retiredCounter.polls();
        usefulPolls += sign * retiredCounter.usefulPolls();
        for (final PollCounter counter : pollCounters) {
            polls += sign * counter.polls();
            usefulPolls += sign * counter.usefulPolls();
        }
    }

    /** Returns the totals, together with the given message counters. */
    synchronized ServerStatistics statistics(
            final long messages, final long bytes, final long invalidMessages, final long errors) {
        cpuClock.findCompilers();
        final int sign = isPaused ? 0 : 1;
        return new ServerStatistics(
                messages,
                bytes,
                invalidMessages,
                errors,
                cpuNs + sign * cpuClock.nanoTime(),
                allocatedBytes + sign * threads.allocatedBytes(),
                polls
                        + sign
                                * (retiredCounter.polls()
                                        + pollCounters.stream()
                                                .mapToLong(PollCounter::polls)
                                                .sum()),
                usefulPolls
                        + sign
                                * (retiredCounter.usefulPolls()
                                        + pollCounters.stream()
                                                .mapToLong(PollCounter::usefulPolls)
                                                .sum()),
                usage.total());
    }

    @Override
    public synchronized void close() {
        usage.close();
        cpuClock.close();
    }
}
