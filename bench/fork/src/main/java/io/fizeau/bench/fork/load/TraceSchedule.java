package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.workload.ReplayTrace;

/** The send times of a trace, scaled to a mean rate. Every phase starts at the first row. Not thread-safe. */
final class TraceSchedule implements SendSchedule {
    private final ReplayTrace trace;
    private final double ratePerSecond;
    private long nextSequence; // written by the sending thread

    TraceSchedule(final ReplayTrace trace, final double ratePerSecond) {
        this.trace = trace;
        this.ratePerSecond = ratePerSecond;
    }

    @Override
    public void restart(final int phase) {
        nextSequence = 0;
    }

    @Override
    public long nextOffsetNs() {
        return trace.offsetNs(nextSequence++, ratePerSecond);
    }
}
