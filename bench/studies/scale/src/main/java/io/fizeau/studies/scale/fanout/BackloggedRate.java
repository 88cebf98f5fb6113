package io.fizeau.studies.scale.fanout;

import io.fizeau.results.suite.Metrics;

/**
 * Measures the rate of deliveries from the time that they fell behind for good. Before that, buffers accept more than the path
 * sustains. Not thread-safe; does not allocate.
 */
final class BackloggedRate {
    private static final int MAX_SAMPLES = 1 << 14;
    private static final double NS_PER_SECOND = 1e9;
    private static final double MAX_PAUSE_FRACTION = 0.1;

    private final long[] timesNs = new long[MAX_SAMPLES];
    private final long[] counts = new long[MAX_SAMPLES];
    private final long sampleIntervalNs;
    private final long toleranceNs;
    private int size;
    private long count;
    private long minLatencyNs = Long.MAX_VALUE;

    BackloggedRate(final long maxPhaseNs) {
        this.sampleIntervalNs = 2 * maxPhaseNs / MAX_SAMPLES;
        this.toleranceNs = (long) (Metrics.MAX_STANDING_QUEUE * maxPhaseNs / 2);
    }

    void reset() {
        size = 0;
        count = 0;
        minLatencyNs = Long.MAX_VALUE;
    }

    /** Records a delivery. Hot path. */
    void record(final long intendedNs, final long nowNs) {
        minLatencyNs = Math.min(minLatencyNs, nowNs - intendedNs);
        count++;
        if (nowNs - intendedNs <= minLatencyNs + toleranceNs) {
            size = 0;
        }
        if (size == 0 || (size < MAX_SAMPLES && nowNs - timesNs[size - 1] >= sampleIntervalNs)) {
            timesNs[size] = nowNs;
            counts[size++] = count;
        }
    }

    /**
     * Returns the deliveries per second until now, or NaN if too few bursts have arrived. Flow control releases messages in bursts, so the
     * interval runs from the start of one burst to the start of another, if they span half of the time.
     */
    double perSecond(final long nowNs) {
        if (size == 0) {
            return Double.NaN;
        }
        long maxPauseNs = 0;
        for (int i = 1; i < size; i++) {
            maxPauseNs = Math.max(maxPauseNs, timesNs[i] - timesNs[i - 1]);
        }
        int first = 0;
        int last = 0;
        for (int i = 1; i < size; i++) {
            if (2 * (timesNs[i] - timesNs[i - 1]) >= maxPauseNs) {
                first = first == 0 ? i : first;
                last = i;
            }
        }
        final long durationNs = Math.max(1, nowNs - timesNs[0]);
        if (2 * (timesNs[last] - timesNs[first]) >= durationNs) {
            return (counts[last] - counts[first]) * NS_PER_SECOND / (timesNs[last] - timesNs[first]);
        }
        final boolean isSmooth = Math.max(maxPauseNs, nowNs - timesNs[size - 1]) <= MAX_PAUSE_FRACTION * durationNs;
        return isSmooth ? (count - counts[0]) * NS_PER_SECOND / durationNs : Double.NaN;
    }
}
