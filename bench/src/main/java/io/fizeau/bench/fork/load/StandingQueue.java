package io.fizeau.bench.fork.load;

import java.util.Arrays;

/**
 * Detects a queue that does not drain, although buffers still accept every message. As in CoDel (RFC 8289), the
 * standing queue is the minimum latency over an interval: here the last quarter of a phase. A stall or a burst does not
 * raise that minimum. The path's own latency is subtracted. Not thread-safe; does not allocate.
 */
public final class StandingQueue {
    private static final int BUCKETS = 64;
    /** The first buckets span 16 us each. */
    private static final int INITIAL_SHIFT = 14;
    /** In a shorter phase, the link may lose the whole last quarter by chance. */
    private static final int MIN_MESSAGES_FOR_SILENCE = 32;

    private static final long NO_SAMPLE = Long.MAX_VALUE;

    private final long[] minLatenciesNs = new long[BUCKETS]; // by intended send time
    private long originNs; // record writes this field and the next
    private int shift;

    /** Creates a detector at the start of a phase. */
    public StandingQueue() {
        reset();
    }

    /** Starts a phase. */
    public void reset() {
        Arrays.fill(minLatenciesNs, NO_SAMPLE);
        shift = INITIAL_SHIFT;
    }

    /** Records the arrival of a message. Hot path. */
    public void record(final long intendedNs, final long nowNs) {
        if (minLatenciesNs[0] == NO_SAMPLE) {
            originNs = intendedNs;
        }
        final long offsetNs = Math.max(0, intendedNs - originNs);
        while (offsetNs >>> shift >= BUCKETS) {
            doubleBuckets();
        }
        final int bucket = (int) (offsetNs >>> shift);
        minLatenciesNs[bucket] = Math.min(minLatenciesNs[bucket], nowNs - intendedNs);
    }

    private void doubleBuckets() {
        for (int i = 0; i < BUCKETS; i++) {
            minLatenciesNs[i] =
                    i < BUCKETS / 2 ? Math.min(minLatenciesNs[2 * i], minLatenciesNs[2 * i + 1]) : NO_SAMPLE;
        }
        shift++;
    }

    /**
     * Returns the standing queue as a fraction of the sender's phase, from 0 to 1. It is 1 if no message of the last
     * quarter has arrived.
     */
    public double fractionOf(final PacedSender sender) {
        return fraction(sender.accepted(), sender.lastIntendedNs, sender.burstDelayNs);
    }

    double fraction(final long sentCount, final long lastIntendedNs, final long burstDelayNs) {
        final long spanNs = Math.max(1, lastIntendedNs - originNs);
        final long latencyNs = minFrom((spanNs - spanNs / 4) >>> shift);
        if (latencyNs == NO_SAMPLE) {
            return sentCount >= MIN_MESSAGES_FOR_SILENCE ? 1 : 0;
        }
        // A message that returns before the next one is due has left no queue, however its latency varies.
        final boolean isDrained = latencyNs < spanNs / Math.max(1, sentCount - 1);
        return isDrained ? 0 : Math.min(1, (double) Math.max(0, latencyNs - minFrom(0) - burstDelayNs) / spanNs);
    }

    private long minFrom(final long firstBucket) {
        long minNs = NO_SAMPLE;
        for (long i = firstBucket; i < BUCKETS; i++) {
            minNs = Math.min(minNs, minLatenciesNs[(int) i]);
        }
        return minNs;
    }
}
