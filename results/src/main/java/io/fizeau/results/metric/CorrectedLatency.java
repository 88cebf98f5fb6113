package io.fizeau.results.metric;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A stall-corrected latency percentile. The correction yields a lower and an upper bound. The result is a point
 * estimate if the bounds agree, and a range otherwise. Immutable.
 *
 * @param lowNs the lower end of the range in nanoseconds.
 * @param highNs the upper end of the range in nanoseconds; equal to {@code lowNs} for a point estimate.
 * @param isUncertain whether a bound is based on fewer than ten messages or episodes (clusters of consecutive slow
 *     messages), or is distorted by schedule lag.
 */
public record CorrectedLatency(double lowNs, double highNs, boolean isUncertain) {
    /** The maximum ratio of the upper bound to the lower bound at which the result is still a point estimate. */
    public static final double MAX_POINT_RATIO = 1.25;

    /** Creates a value that is not uncertain. */
    public CorrectedLatency(final double lowNs, final double highNs) {
        this(lowNs, highNs, false);
    }

    /**
     * Combines the lower and upper bound of a percentile.
     *
     * <p>If the upper bound is far below the lower bound, the correction has excluded the slow messages, so the raw
     * value replaces the upper bound. A range starts below the lower bound, which is divided by
     * {@link #MAX_POINT_RATIO} and reduced by the stall detection threshold, because both bounds still contain
     * undetected stalls and the cache misses after a stall.
     *
     * @param lowNs the percentile of {@link StallMetrics#CORRECTED_LOW}.
     * @param highNs the percentile of {@link StallMetrics#CORRECTED}.
     * @param rawNs the raw percentile.
     * @param medianNs the median of {@link StallMetrics#CORRECTED_LOW}, below which a range does not extend; NaN if
     *     unknown.
     */
    public static CorrectedLatency of(
            final double lowNs, final double highNs, final double rawNs, final double medianNs) {
        final double floorNs = medianNs < lowNs ? medianNs : lowNs;
        final double rangeStartNs = Math.max(floorNs, lowNs / MAX_POINT_RATIO - StallMetrics.THRESHOLD_NS);
        if (lowNs > MAX_POINT_RATIO * highNs) {
            return new CorrectedLatency(rangeStartNs, rawNs);
        }
        // The raw and the corrected value are both upper bounds. Excluding messages can raise a percentile, because
        // fast messages are excluded too.
        final double upperNs = rawNs < highNs ? rawNs : highNs;
        return new CorrectedLatency(upperNs > MAX_POINT_RATIO * lowNs ? rangeStartNs : upperNs, upperNs);
    }

    /**
     * Returns the corrected percentile of a row. Takes the median of each bound over the forks and combines the medians
     * with {@link #of(double, double, double, double)}. Returns empty unless every fork that sustained the offered rate
     * has both bounds.
     *
     * @param percentileName a percentile such as {@code p99}.
     */
    public static Optional<CorrectedLatency> of(final Row row, final String percentileName) {
        return aggregate(row, percentileName, Aggregation.MEDIAN);
    }

    /**
     * Like {@link #of(Row, String)}, but aggregates the forks by geometric mean, as the tables and ratios of a run do.
     */
    public static Optional<CorrectedLatency> ofGeometricMeans(final Row row, final String percentileName) {
        return aggregate(row, percentileName, Aggregation.GEOMETRIC_MEAN);
    }

    private static Optional<CorrectedLatency> aggregate(
            final Row row, final String percentileName, final Aggregation aggregation) {
        final Metric metric = Metrics.percentile(percentileName).withAggregation(aggregation);
        final List<ForkResult> forks = row.successfulForks().stream()
                .filter(OpenLoopMetrics::isRateSustained)
                .toList();
        final Function<ForkMetric, MetricValue> aggregator =
                forkMetric -> MetricValue.of(new RowMetric(metric, forkMetric), forks);
        final MetricValue low = aggregator.apply(lowerBound(percentileName));
        final MetricValue high = aggregator.apply(upperBound(row, percentileName));
        if (forks.isEmpty()
                || low.forks().count() < forks.size()
                || high.forks().count() < forks.size()) {
            return Optional.empty();
        }
        final CorrectedLatency value = of(
                low.value(),
                high.value(),
                aggregator.apply(Percentile.of(row, percentileName)).value(),
                aggregator.apply(lowerBound("p50")).value());
        return Optional.of(new CorrectedLatency(value.lowNs, value.highNs, low.isUncertain() || high.isUncertain()));
    }

    /**
     * Returns the per-fork metric to use in a comparison, or empty unless the row has a point estimate that is not
     * uncertain. Ratios use geometric means, which a few forks with wide ranges can shift, so the geometric means of
     * the two bounds must also agree.
     */
    static Optional<ForkMetric> comparisonMetric(final Row row, final String percentileName) {
        return of(row, percentileName)
                .filter(value -> value.isPointEstimate() && !value.isUncertain)
                .flatMap(value -> ofGeometricMeans(row, percentileName).filter(CorrectedLatency::isPointEstimate))
                .map(value -> upperBound(row, percentileName));
    }

    private static ForkMetric lowerBound(final String percentileName) {
        return new Percentile(StallMetrics.CORRECTED_LOW, percentileName).where(OpenLoopMetrics::isRateSustained);
    }

    /**
     * Returns the upper bound, capped at the raw value of each fork, so that tables, comparisons and exports use the
     * same values.
     */
    private static ForkMetric upperBound(final Row row, final String percentileName) {
        final Percentile corrected = new Percentile(StallMetrics.CORRECTED, percentileName);
        final Percentile raw = Percentile.of(row, percentileName);
        final ForkMetric cappedMetric = new ForkMetric() {
            @Override
            public double applyAsDouble(final ForkResult fork) {
                return Math.min(corrected.applyAsDouble(fork), raw.applyAsDouble(fork));
            }

            @Override
            public boolean isUncertain(final ForkResult fork) {
                // If the correction removed nothing, the load generator rather than a host stall caused the schedule
                // lag.
                return corrected.isUncertain(fork)
                        || (OpenLoopMetrics.isDistortedByScheduleLag(fork, percentileName)
                                && raw.applyAsDouble(fork) <= MAX_POINT_RATIO * corrected.applyAsDouble(fork));
            }

            @Override
            public boolean isCensored(final ForkResult fork) {
                return corrected.isCensored(fork);
            }
        };
        return cappedMetric.where(OpenLoopMetrics::isRateSustained);
    }

    /** Returns the text of a table cell, such as {@code 14.6 us} or {@code ~20.1 us-2.05 ms}. */
    public String text() {
        return (isUncertain ? "~" : "")
                + (isPointEstimate() ? "" : NumberFormats.duration(lowNs) + '-')
                + NumberFormats.duration(highNs);
    }

    /** Returns whether this is a single value rather than a range. */
    public boolean isPointEstimate() {
        return lowNs == highNs;
    }
}
