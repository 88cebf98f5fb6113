package io.fizeau.bench.server;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The total and non-empty poll counts of one thread. The single writer accumulates counts locally and adds them in
 * batches; any thread may read. The stores need no full fence because no reader waits on them.
 */
final class PollCounter {
    private final AtomicLong polls = new AtomicLong();
    private final AtomicLong usefulPolls = new AtomicLong();

    /** Adds to the counts. Must be called by the polling thread. */
    void add(final long pollCount, final long usefulPollCount) {
        polls.lazySet(polls.getPlain() + pollCount);
        usefulPolls.lazySet(usefulPolls.getPlain() + usefulPollCount);
    }

    long polls() {
        return polls.get();
    }

    long usefulPolls() {
        return usefulPolls.get();
    }
}
