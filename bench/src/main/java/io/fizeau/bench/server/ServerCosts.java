package io.fizeau.bench.server;

import io.fizeau.bench.common.pin.PinnedThreads;
import io.fizeau.bench.server.ServerStatistics.PollCounter;
import java.util.HashSet;
import java.util.Set;

/** The CPU time, allocation and polls of a server's threads, without those between time slices. Thread-safe. */
final class ServerCosts {
    private final PinnedThreads threads;
    private final Set<PollCounter> pollCounters = new HashSet<>();
    private final PollCounter retired = new PollCounter();
    private volatile boolean isPaused;

    // While paused these are the totals; otherwise the totals minus the current readings. Guarded by this.
    private long cpuNs;
    private long allocatedBytes;
    private long polls;
    private long usefulPolls;

    ServerCosts(final PinnedThreads threads) {
        this.threads = threads;
    }

    /** Returns a counter for one polling thread. */
    synchronized PollCounter newPollCounter() {
        final PollCounter counter = new PollCounter();
        pollCounters.add(counter);
        return counter;
    }

    /** Keeps the counts of a thread that ends. */
    synchronized void retire(final PollCounter counter) {
        pollCounters.remove(counter);
        retired.add(counter.polls(), counter.useful());
    }

    boolean isPaused() {
        return isPaused;
    }

    /** Stops or resumes counting. What this call allocates on a serving thread falls into the pause. */
    synchronized void setPaused(final boolean pauses) {
        if (pauses && !isPaused) {
            allocatedBytes += threads.allocatedBytes();
            addReadings(1);
        } else if (!pauses && isPaused) {
            addReadings(-1);
            allocatedBytes -= threads.allocatedBytes();
        }
        isPaused = pauses;
    }

    private void addReadings(final int sign) {
        cpuNs += sign * threads.cpuNs();
        polls += sign * retired.polls();
        usefulPolls += sign * retired.useful();
        for (final PollCounter counter : pollCounters) {
            polls += sign * counter.polls();
            usefulPolls += sign * counter.useful();
        }
    }

    /** Returns the totals, together with the given message counters. */
    synchronized ServerStatistics statistics(
            final long messages, final long bytes, final long wrong, final long errors) {
        final int sign = isPaused ? 0 : 1;
        return new ServerStatistics(
                messages,
                bytes,
                wrong,
                errors,
                cpuNs + sign * threads.cpuNs(),
                allocatedBytes + sign * threads.allocatedBytes(),
                polls
                        + sign
                                * (retired.polls()
                                        + pollCounters.stream()
                                                .mapToLong(PollCounter::polls)
                                                .sum()),
                usefulPolls
                        + sign
                                * (retired.useful()
                                        + pollCounters.stream()
                                                .mapToLong(PollCounter::useful)
                                                .sum()));
    }
}
