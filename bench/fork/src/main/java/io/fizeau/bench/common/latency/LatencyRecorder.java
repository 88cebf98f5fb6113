package io.fizeau.bench.common.latency;

import java.util.Arrays;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * An allocation-free latency recorder. It maintains a histogram with three significant digits and, optionally, the
 * upcrossing counts from which {@link LatencyDistribution} derives episodes.
 *
 * <p>Not thread-safe. One thread records, and its last write must happen-before another thread drains the recorder.
 */
public final class LatencyRecorder {
    private final LatencyCounts values = new LatencyCounts(LatencyDistribution.MAX_LATENCY_NS);
    private final @Nullable LatencyCounts riseStarts;
    private final @Nullable LatencyCounts riseEnds;
    private final TimelineRecorder timeline = new TimelineRecorder();
    private int[] earlierCounts = {}; // written by takeRecentMedianNs
    private int previousIndex;
    private int slowestIndex; // used by recordConcurrent, as is the next field
    private long slowestReceivedNs = Long.MIN_VALUE;

    private LatencyRecorder(final boolean shouldCountEpisodes) {
        this.riseStarts = shouldCountEpisodes ? new LatencyCounts(LatencyDistribution.MAX_LATENCY_NS) : null;
        this.riseEnds = shouldCountEpisodes ? new LatencyCounts(LatencyDistribution.MAX_LATENCY_NS) : null;
    }

    /** Returns a new recorder that also counts episodes. */
    public static LatencyRecorder withEpisodes() {
        return new LatencyRecorder(true);
    }

    /** Returns a new recorder that does not count episodes, which is cheaper per value. */
    public static LatencyRecorder withoutEpisodes() {
        return new LatencyRecorder(false);
    }

    /** Records one value, clamped to the range from 0 to {@link LatencyDistribution#MAX_LATENCY_NS}. Hot path. */
    public void record(final long valueNs) {
        final int index = index(valueNs);
        record(index, previousIndex);
        previousIndex = index;
    }

    /** Records the latency of a message, and adds it to the {@linkplain LatencyDistribution#timeline() timeline}. Hot path. */
    public void recordMessage(final long intendedSendNs, final long nowNs) {
        record(nowNs - intendedSendNs);
        timeline.record(intendedSendNs, nowNs - intendedSendNs);
    }

    /**
     * Records a message from one of several connections, whose responses interleave arbitrarily. Hot path.
     *
     * <p>A stall that delays all connections counts as one episode. If the slowest earlier response arrived while this
     * message was in flight, this message starts no episode at thresholds which that response already exceeded.
     *
     * @param intendedSendNs the intended send time.
     * @param nowNs the time at which the response arrived.
     */
    public void recordConcurrent(final long intendedSendNs, final long nowNs) {
        final int index = index(nowNs - intendedSendNs);
        timeline.record(intendedSendNs, nowNs - intendedSendNs);
        final int overlappingIndex = slowestReceivedNs >= intendedSendNs ? slowestIndex : 0;
        record(index, Math.max(previousIndex, overlappingIndex));
        previousIndex = index;
        if (index >= overlappingIndex) {
            slowestIndex = index;
            slowestReceivedNs = nowNs;
        }
    }

    private static int index(final long valueNs) {
        return LatencyCounts.index(Math.max(0, Math.min(LatencyDistribution.MAX_LATENCY_NS, valueNs)));
    }

    private void record(final int index, final int fromIndex) {
        values.add(index, 1);
        if (riseStarts != null && riseEnds != null) {
            // Use the sign bit instead of a branch, because the comparison is unpredictable.
            final int rise = (fromIndex - index) >>> (Integer.SIZE - 1);
            riseStarts.add(fromIndex, rise);
            riseEnds.add(index, rise);
        }
    }

    /**
     * Records messages that received no response, as samples censored at the deadline.
     *
     * @param count the number of missing messages, 0 or more.
     * @param episodes the number of runs of consecutive missing messages, 0 or more. Each counts as an episode above
     *     every threshold, because the true latency is unbounded.
     * @param deadlineNs the response deadline, as a latency.
     */
    public void recordMissing(final long count, final long episodes, final long deadlineNs) {
        if (count > 0) {
            values.add(Math.min(LatencyDistribution.MAX_LATENCY_NS, deadlineNs), count);
        }
        if (episodes > 0 && riseStarts != null && riseEnds != null) {
            riseStarts.add(0L, episodes);
            riseEnds.add(LatencyDistribution.MAX_LATENCY_NS, episodes);
        }
    }

    /** Returns a copy of the recorded distribution and resets the recorder. */
    public LatencyDistribution drain() {
        final LatencyBin[] bins = timeline.bins();
        resetSequence();
        return new LatencyDistribution(
                histogramOf(values),
                riseStarts == null ? null : histogramOf(riseStarts),
                riseEnds == null ? null : histogramOf(riseEnds),
                bins);
    }

    /** Discards the recorded values. Unlike {@link #drain()}, it does not allocate. */
    public void reset() {
        resetSequence();
        values.reset();
        if (riseStarts != null && riseEnds != null) {
            riseStarts.reset();
            riseEnds.reset();
        }
    }

    /**
     * Returns the number of episodes above a percentile of the values so far; 0 if episodes are not counted. Takes tens of
     * microseconds and does not allocate. While another thread records, the result is approximate.
     */
    public long tailEpisodes(final double percentile) {
        if (riseStarts == null || riseEnds == null) {
            return 0;
        }
        final int index = values.indexOfPercentile(percentile);
        return riseStarts.countUpTo(index) - riseEnds.countUpTo(index);
    }

    /**
     * Returns the median of the values since the previous call or reset, which stay recorded; 0 if there are none. Takes tens of
     * microseconds, and allocates only at the first call.
     */
    public long takeRecentMedianNs() {
        if (earlierCounts.length == 0) {
            earlierCounts = new int[values.counts.length];
        }
        return values.medianSince(earlierCounts);
    }

    private void resetSequence() {
        Arrays.fill(earlierCounts, 0);
        timeline.reset();
        previousIndex = 0;
        slowestIndex = 0;
        slowestReceivedNs = Long.MIN_VALUE;
    }

    private static Histogram histogramOf(final LatencyCounts counts) {
        final Histogram histogram =
                new Histogram(LatencyDistribution.MAX_LATENCY_NS, LatencyDistribution.SIGNIFICANT_DIGITS);
        counts.drainTo(histogram);
        return histogram;
    }

    /**
     * A bare counts array with HdrHistogram's bucket layout for three significant digits. Recording is a shift and an
     * increment, without the minimum, max and total that {@link Histogram#recordValue} maintains. {@link #drainTo} produces
     * the same histogram as direct recording. Not thread-safe.
     */
    static final class LatencyCounts {
        /** HdrHistogram uses 2048 sub-buckets for three significant digits. */
        private static final int SUB_BUCKET_BITS = 11;

        private static final int SUB_BUCKET_HALF_BITS = SUB_BUCKET_BITS - 1;
        private static final long SUB_BUCKET_MASK = (1L << SUB_BUCKET_BITS) - 1;
        private static final int LEADING_ZEROS_BASE = Long.SIZE - SUB_BUCKET_BITS;
        private static final int SUB_BUCKET_HALF_COUNT = 1 << SUB_BUCKET_HALF_BITS;
        private static final int SPILL_THRESHOLD = Integer.MAX_VALUE;

        private final int[] counts;
        private final Histogram overflowHistogram;

        /** Creates counts for values from 0 to the given maximum. */
        LatencyCounts(final long maxValue) {
            this.counts = new int[index(maxValue) + 1];
            this.overflowHistogram =
                    new Histogram(LatencyDistribution.MAX_LATENCY_NS, LatencyDistribution.SIGNIFICANT_DIGITS);
        }

        /** Adds 0 or 1 to the count at an {@link #index}. */
        void add(final int index, final int increment) {
            counts[index] += increment;
            if (counts[index] == SPILL_THRESHOLD) {
                spill(index);
            }
        }

        void add(final long value, final long count) {
            overflowHistogram.recordValueWithCount(value, count);
        }

        /** Adds the counts to a histogram and resets them. */
        void drainTo(final Histogram target) {
            for (int index = 0; index < counts.length; index++) {
                if (counts[index] > 0) {
                    spill(index);
                }
            }
            target.add(overflowHistogram);
            overflowHistogram.reset();
        }

        long countUpTo(final int maxIndex) {
            long total = 0;
            for (int index = 0; index <= maxIndex; index++) {
                total += counts[index];
            }
            return total;
        }

        int indexOfPercentile(final double percentile) {
            final double rank = countUpTo(counts.length - 1) * percentile / 100;
            int index = 0;
            for (long total = counts[0]; total < rank && index < counts.length - 1; total += counts[index]) {
                index++;
            }
            return index;
        }

        /** Returns the median of what was added to a copy of the counts, and updates the copy. */
        long medianSince(final int[] copy) {
            long rank = 0;
            for (int index = 0; index < counts.length; index++) {
                rank += counts[index] - copy[index];
            }
            int index = 0;
            for (long total = (long) counts[0] - copy[0]; 2 * total < rank; total += counts[index] - copy[index]) {
                index++;
            }
            System.arraycopy(counts, 0, copy, 0, counts.length);
            return value(index);
        }

        /** Discards the counts without allocating. */
        void reset() {
            Arrays.fill(counts, 0);
            overflowHistogram.reset();
        }

        private void spill(final int index) {
            overflowHistogram.recordValueWithCount(value(index), counts[index]);
            counts[index] = 0;
        }

        /** Returns the counts index of a value. The mapping is monotonic. */
        static int index(final long value) {
            final int bucket = LEADING_ZEROS_BASE - Long.numberOfLeadingZeros(value | SUB_BUCKET_MASK);
            return (bucket << SUB_BUCKET_HALF_BITS) + (int) (value >>> bucket);
        }

        /** Returns the lowest value that maps to an index. */
        private static long value(final int index) {
            final int bucket = Math.max(0, (index >> SUB_BUCKET_HALF_BITS) - 1);
            return (long) (index - (bucket * SUB_BUCKET_HALF_COUNT)) << bucket;
        }
    }
}
