package io.fizeau.results.metric;

/**
 * One point of a percentile curve.
 *
 * @param percentile from 0 (min) to 100 (max).
 * @param valueNs the latency at that percentile.
 * @param tailCount the number of samples ranked above it; 0 for the maximum.
 */
public record CurvePoint(double percentile, double valueNs, long tailCount) {
    /** Returns whether this is a percentile above the median with fewer than ten samples beyond it. */
    public boolean isUncertain() {
        return percentile > 50 && percentile < 100 && tailCount < ForkMetrics.MIN_TAIL_SAMPLES;
    }
}
