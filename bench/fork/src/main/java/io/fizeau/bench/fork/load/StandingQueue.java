package io.fizeau.bench.fork.load;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Detects a queue that grows or is full, although buffers still accept every message. As in CoDel (RFC 8289), the
 * standing queue is the minimum latency over an interval: here the last quarter of a phase. A shorter stall or burst does
 * not raise that minimum. The path's own latency is subtracted, and so is a constant delay, such as that of Nagle's
 * algorithm. Not thread-safe; recording does not allocate.
 */
public final class StandingQueue {
    private static final int BUCKETS = 64;
    /** The first buckets span 16 us each. */
    private static final int INITIAL_SHIFT = 14;
    /** In a shorter phase, the link may lose the whole last quarter by chance. */
    private static final int MIN_MESSAGES_FOR_SILENCE = 32;

    /** A server that is silent for longer does not count as paused. */
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    /** Longer than a delayed ACK on Linux. */
    private static final long MIN_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long NO_SAMPLE = Long.MAX_VALUE;

    private final long[] minLatenciesNs = new long[BUCKETS]; // by intended send time
    private boolean hasSurges; // written before the first phase
    private long originNs; // record writes this field and the following
    private int shift;
    private long arrivedCount;
    private long lastArrivalNs;
    private long lastOffsetNs;
    private long longestSilenceNs;
    private long longestSilenceOffsetNs;
    private long secondLongestSilenceNs;

    /** Creates a detector at the start of a phase. */
    public StandingQueue() {
        reset();
    }

    /** Declares that a phase ends where its backlog must have drained. What is left then has grown, even if it is shrinking. */
    void expectSurges() {
        hasSurges = true;
    }

    /** Starts a phase. */
    public void reset() {
        Arrays.fill(minLatenciesNs, NO_SAMPLE);
        shift = INITIAL_SHIFT;
        arrivedCount = 0;
        lastOffsetNs = 0;
        longestSilenceNs = 0;
        secondLongestSilenceNs = 0;
    }

    /** Records the arrival of a message. Hot path. */
    public void record(final long intendedNs, final long nowNs) {
        if (arrivedCount++ == 0) {
            originNs = intendedNs;
            lastArrivalNs = nowNs;
        }
        final long silenceNs = Math.min(nowNs - lastArrivalNs, nowNs - intendedNs);
        secondLongestSilenceNs = Math.max(secondLongestSilenceNs, Math.min(longestSilenceNs, silenceNs));
        if (silenceNs > longestSilenceNs) {
            longestSilenceNs = silenceNs;
            longestSilenceOffsetNs = intendedNs - originNs;
        }
        lastArrivalNs = nowNs;
        final long offsetNs = Math.max(0, intendedNs - originNs);
        lastOffsetNs = Math.max(lastOffsetNs, offsetNs); // responses may arrive in any order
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
     * Returns the length of a single pause, which can cover the last quarter of a short phase. That is the longest time
     * for which messages were due and none arrived, less the second longest: a slow server's silences recur.
     */
    long pauseNs() {
        final boolean isTooLate = longestSilenceOffsetNs > lastOffsetNs - lastOffsetNs / 4;
        return isTooLate || longestSilenceNs > MAX_PAUSE_NS ? 0 : longestSilenceNs - secondLongestSilenceNs;
    }

    /**
     * Returns the standing queue as a fraction of the sender's phase, from 0 to 1. It is 1 if no message of the last
     * quarter has arrived.
     */
    public double fractionOf(final PacedSender sender) {
        return fraction(sender.accepted(), sender.lastIntendedNs, sender.transientDelayNs);
    }

    /**
     * Returns that fraction for a phase in which every message has arrived.
     *
     * @param transientDelayNs the queueing delay that random bursts can cause.
     */
    public double fractionOfArrived(final long transientDelayNs) {
        return arrivedCount == 0 ? 0 : fraction(arrivedCount, originNs + lastOffsetNs, transientDelayNs + pauseNs());
    }

    /** Returns the sum of the two longest times in which messages were due and none arrived. */
    long longestSilencesNs() {
        return longestSilenceNs + secondLongestSilenceNs;
    }

    double fraction(final long sentCount, final long lastIntendedNs, final long transientDelayNs) {
        final long spanNs = Math.max(1, lastIntendedNs - originNs);
        final long latencyNs = minFrom((spanNs - spanNs / 4) >>> shift);
        if (latencyNs == NO_SAMPLE) {
            return sentCount >= MIN_MESSAGES_FOR_SILENCE ? 1 : 0;
        }
        // A message that returns before the next one is due has left no queue, however its latency varies.
        if (latencyNs < spanNs / Math.max(1, sentCount - 1)) {
            return 0;
        }
        final long queueNs = latencyNs - minFrom(0) - transientDelayNs;
        // A full queue has a constant delay too, but it drops messages. Recurring pauses would hide the growth.
        final boolean mayBeConstantDelay =
                !hasSurges && arrivedCount >= sentCount && secondLongestSilenceNs < MIN_PAUSE_NS;
        final long standingNs = mayBeConstantDelay ? Math.min(queueNs, growthNs(latencyNs, spanNs)) : queueNs;
        return Math.min(1, (double) Math.max(0, standingNs) / spanNs);
    }

    /**
     * Returns the rise from the median latency of the first half to that of the last quarter. It spans two quarters, and
     * is scaled to three. Only messages that arrived in the first half count, because the others may have been held back
     * until the load stopped.
     */
    private long growthNs(final long lastQuarterNs, final long spanNs) {
        final long[] firstHalfNs = IntStream.range(0, BUCKETS)
                .filter(i -> i == 0 || minLatenciesNs[i] < spanNs / 2 - ((long) i << shift))
                .mapToLong(i -> minLatenciesNs[i])
                .sorted()
                .toArray();
        return (lastQuarterNs - firstHalfNs[(firstHalfNs.length - 1) / 2]) * 3 / 2;
    }

    private long minFrom(final long firstBucket) {
        long minNs = NO_SAMPLE;
        for (long i = firstBucket; i < BUCKETS; i++) {
            minNs = Math.min(minNs, minLatenciesNs[(int) i]);
        }
        return minNs;
    }
}
