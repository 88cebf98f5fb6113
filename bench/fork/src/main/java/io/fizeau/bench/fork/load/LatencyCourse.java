package io.fizeau.bench.fork.load;

import java.util.Arrays;

/**
 * The round-trip times of a connection by message number. It keeps each of the first {@link #NUMBERED_MESSAGES}, and ever fewer of
 * the later ones. Its time is the sum of all latencies. Adding does not allocate. Not thread-safe.
 */
public final class LatencyCourse {
    /** The last message of the last block: 1, 2 to 10, 11 to 100, and so on. */
    public static final int NUMBERED_MESSAGES = 10_000;

    /** The samples that are kept while the number of later messages grows by the factor e. */
    private static final int SAMPLES_PER_GROWTH = 2_000;

    /** Suffices for 10^12 messages. */
    private static final int CAPACITY = 50_000;

    /** Single slow messages do not move the median of a window. */
    private static final int MIN_WINDOW = 9;

    private static final int MAX_WINDOW = 200;
    private static final double SETTLED_FACTOR = 2;
    private static final double MIN_IMPROVEMENT = 1.2;

    private final long[] latenciesNs = new long[CAPACITY];
    private final long[] endTimesNs = new long[CAPACITY];
    private int sampleCount;
    private long nextSampledCount = 1;
    private long count;
    private long elapsedNs;

    /** Adds the round-trip time of the next message. */
    public void add(final long latencyNs) {
        elapsedNs += latencyNs;
        if (++count == nextSampledCount && sampleCount < CAPACITY) {
            latenciesNs[sampleCount] = latencyNs;
            endTimesNs[sampleCount++] = elapsedNs;
            nextSampledCount += count < NUMBERED_MESSAGES ? 1 : count / SAMPLES_PER_GROWTH;
        }
    }

    /** Returns the number of messages. */
    public long count() {
        return count;
    }

    /** Returns the sum of their latencies. */
    public long elapsedNs() {
        return elapsedNs;
    }

    /** Returns the median of the block that ends with a power of ten; NaN unless that block is complete. */
    public double blockMedianNs(final int lastMessage) {
        return count < lastMessage ? Double.NaN : medianNs(lastMessage / 10, lastMessage);
    }

    /** Returns whether a block remains that will be complete within a time limit, at the current latency. */
    public boolean completesBlockWithin(final long limitNs) {
        long lastMessage = 1;
        while (lastMessage <= count) {
            lastMessage *= 10;
        }
        return lastMessage <= NUMBERED_MESSAGES && elapsedNs + (lastMessage - count) * steadyNs() <= limitNs;
    }

    /** Returns the median of the last quarter of the time. */
    public double steadyNs() {
        return medianNs(indexAt(0.75), sampleCount);
    }

    /** Returns whether the last quarter of the time is notably faster than the second. */
    public boolean isImproving() {
        return medianNs(indexAt(0.25), indexAt(0.5) + 1) > MIN_IMPROVEMENT * steadyNs();
    }

    /** Returns the time after which the running median stays within twice {@link #steadyNs}; 0 if even the first message does. */
    public long settlingNs() {
        final double limitNs = SETTLED_FACTOR * steadyNs();
        int end = latenciesNs[0] > limitNs ? 1 : 0;
        int from = 1;
        while (from < sampleCount) {
            final int to = Math.min(sampleCount, from + Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, from / 10)));
            if (to - from >= MIN_WINDOW && medianNs(from, to) > limitNs) {
                end = to;
            }
            from = to;
        }
        return end == 0 ? 0 : endTimesNs[end - 1];
    }

    /** Returns the first sample that ends after a fraction of the time, or else the last one. */
    private int indexAt(final double fraction) {
        final int index = Arrays.binarySearch(endTimesNs, 0, sampleCount, (long) (fraction * elapsedNs));
        return Math.min(sampleCount - 1, index < 0 ? -index - 1 : index);
    }

    private double medianNs(final int from, final int to) {
        final long[] sorted = Arrays.copyOfRange(latenciesNs, from, to);
        Arrays.sort(sorted);
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2.0;
    }
}
