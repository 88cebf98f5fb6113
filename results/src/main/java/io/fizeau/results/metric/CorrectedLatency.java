package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import java.util.List;
import java.util.Optional;

/**
 * A stall-corrected percentile: a point value if its two estimates agree, otherwise a range. Immutable.
 *
 * @param lowNs the lower end in nanoseconds.
 * @param highNs the upper end in nanoseconds; equal to the lower end for a point value.
 */
public record CorrectedLatency(double lowNs, double highNs) {
    /** The largest ratio between the two estimates that still gives a point value. */
    public static final double MAX_POINT_RATIO = 1.25;

    /**
     * Combines the two estimates of a percentile. An upper estimate far below the lower bound has excluded the slow
     * messages, so the raw value replaces it.
     *
     * @param lowNs the percentile of {@link StallMetrics#CORRECTED_LOW}.
     * @param highNs the percentile of {@link StallMetrics#CORRECTED}.
     * @param rawNs the raw percentile.
     */
    public static CorrectedLatency of(final double lowNs, final double highNs, final double rawNs) {
        if (lowNs > MAX_POINT_RATIO * highNs) {
            return new CorrectedLatency(lowNs, rawNs);
        }
        return new CorrectedLatency(highNs > MAX_POINT_RATIO * lowNs ? lowNs : highNs, highNs);
    }

    /**
     * Returns the value that tables show: the median of each estimate over the forks, combined by
     * {@link #of(double, double, double)}. It is empty unless every fork with a raw value has both estimates.
     *
     * @param point a percentile such as {@code p99}.
     */
    public static Optional<CorrectedLatency> of(final Row row, final String point) {
        final ForkMetric raw = Percentile.of(row, point).where(OpenLoopMetrics::isRateReached);
        final ForkMetric low = new Percentile(StallMetrics.CORRECTED_LOW, point);
        final ForkMetric high = new Percentile(StallMetrics.CORRECTED, point);
        final List<ForkResult> forks = row.okForks().stream()
                .filter(fork -> !Double.isNaN(raw.applyAsDouble(fork)))
                .toList();
        if (forks.isEmpty()
                || forks.stream().anyMatch(fork -> Double.isNaN(low.applyAsDouble(fork) + high.applyAsDouble(fork)))) {
            return Optional.empty();
        }
        return Optional.of(of(
                ForkMetrics.over(forks, low).median(),
                ForkMetrics.over(forks, high).median(),
                ForkMetrics.over(forks, raw).median()));
    }

    /** Returns whether this is a single value rather than a range. */
    public boolean isPoint() {
        return lowNs == highNs;
    }
}
