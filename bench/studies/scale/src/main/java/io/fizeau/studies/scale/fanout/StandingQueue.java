package io.fizeau.studies.scale.fanout;

import java.util.Arrays;

/**
 * Detects a queue that does not drain, although buffers still accept every message. As in CoDel (RFC 8289), the
 * standing queue is the minimum latency over an interval: here the last quarter of a phase. A stall or a burst does not
 * raise that minimum. The path's own latency is subtracted. Not thread-safe.
 */
final class StandingQueue {
    private static final int BUCKETS = 4096;
    private static final long NO_SAMPLE = Long.MAX_VALUE;

    private final long[] minLatenciesNs = new long[BUCKETS];
    private final long messagesPerBucket;
    private long pathLatencyNs = NO_SAMPLE; // the minimum of all phases

    /** Creates a detector for phases of up to about {@code maxMessages}. */
    StandingQueue(final long maxMessages) {
        this.messagesPerBucket = 2 * maxMessages / BUCKETS + 1;
        reset();
    }

    /** Starts a phase. */
    void reset() {
        Arrays.fill(minLatenciesNs, NO_SAMPLE);
    }

    void record(final long sequence, final long latencyNs) {
        final int bucket = bucket(sequence);
        minLatenciesNs[bucket] = Math.min(minLatenciesNs[bucket], latencyNs);
        pathLatencyNs = Math.min(pathLatencyNs, latencyNs);
    }

    /**
     * Returns the standing queue as a fraction of the phase's duration, from 0 to 1. It is 1 if no message of the last
     * quarter arrived.
     */
    double fractionOf(final long scheduledCount, final long durationNs) {
        if (scheduledCount == 0) {
            return 0;
        }
        final long minLatencyNs = Arrays.stream(minLatenciesNs, bucket(scheduledCount * 3 / 4), BUCKETS)
                .min()
                .orElseThrow();
        return minLatencyNs == NO_SAMPLE ? 1 : Math.min(1, (double) (minLatencyNs - pathLatencyNs) / durationNs);
    }

    private int bucket(final long sequence) {
        return (int) Math.min(BUCKETS - 1, sequence / messagesPerBucket);
    }
}
