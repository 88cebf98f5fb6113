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
 * A stall-corrected percentile: a point value if its two bounds agree, otherwise a range. Immutable.
 *
 * @param lowNs the lower end in nanoseconds.
 * @param highNs the upper end in nanoseconds; equal to the lower end for a point value.
 * @param isUncertain whether a bound rests on fewer than ten messages or episodes, or contains schedule lag.
 */
public record CorrectedLatency(double lowNs, double highNs, boolean isUncertain) {
    /** The largest ratio between the two bounds that still gives a point value. */
    public static final double MAX_POINT_RATIO = 1.25;

    /** Creates a value that is not uncertain. */
    public CorrectedLatency(final double lowNs, final double highNs) {
        this(lowNs, highNs, false);
    }

    /**
     * Combines the two bounds of a percentile. An upper bound far below the lower bound has excluded the slow
     * messages, so the raw value replaces it. A range extends below the lower bound by the tolerance of a point value
     * and the detection threshold, because undetected stalls and the cache misses after a stall remain in both bounds.
     *
     * @param lowNs the percentile of {@link StallMetrics#CORRECTED_LOW}.
     * @param highNs the percentile of {@link StallMetrics#CORRECTED}.
     * @param rawNs the raw percentile.
     * @param medianNs the median of {@link StallMetrics#CORRECTED_LOW}, below which a range does not extend; NaN if unknown.
     */
    public static CorrectedLatency of(
            final double lowNs, final double highNs, final double rawNs, final double medianNs) {
        final double floorNs = medianNs < lowNs ? medianNs : lowNs;
        final double rangeStartNs = Math.max(floorNs, lowNs / MAX_POINT_RATIO - StallMetrics.THRESHOLD_NS);
        if (lowNs > MAX_POINT_RATIO * highNs) {
            return new CorrectedLatency(rangeStartNs, rawNs);
        }
        // Both are upper bounds. Exclusion can raise a percentile, because it also removes fast messages.
        final double upperNs = rawNs < highNs ? rawNs : highNs;
        return new CorrectedLatency(upperNs > MAX_POINT_RATIO * lowNs ? rangeStartNs : upperNs, upperNs);
    }

    /**
     * Returns the median of each bound over the forks, combined by
     * {@link #of(double, double, double, double)}. It is empty unless every fork that reached its rate has both bounds.
     *
     * @param point a percentile such as {@code p99}.
     */
    public static Optional<CorrectedLatency> of(final Row row, final String point) {
        return aggregate(row, point, Aggregation.MEDIAN);
    }

    /** Like {@link #of(Row, String)}, with the geometric means that the tables of a run and its ratios use. */
    public static Optional<CorrectedLatency> ofGeometricMeans(final Row row, final String point) {
        return aggregate(row, point, Aggregation.GEOMETRIC_MEAN);
    }

    private static Optional<CorrectedLatency> aggregate(
            final Row row, final String point, final Aggregation aggregation) {
        final Metric metric = Metrics.percentile(point).withAggregation(aggregation);
        final List<ForkResult> forks = row.successfulForks().stream()
                .filter(OpenLoopMetrics::isRateReached)
                .toList();
        final Function<ForkMetric, MetricValue> aggregator =
                forkMetric -> MetricValue.of(new RowMetric(metric, forkMetric), forks);
        final MetricValue low = aggregator.apply(lowerBound(point));
        final MetricValue high = aggregator.apply(upperBound(row, point));
        if (forks.isEmpty()
                || low.forks().count() < forks.size()
                || high.forks().count() < forks.size()) {
            return Optional.empty();
        }
        final CorrectedLatency value = of(
                low.value(),
                high.value(),
                aggregator.apply(Percentile.of(row, point)).value(),
                aggregator.apply(lowerBound("p50")).value());
        return Optional.of(new CorrectedLatency(value.lowNs, value.highNs, low.isUncertain() || high.isUncertain()));
    }

    /**
     * Returns the value of each fork for a comparison, or empty unless the row has a certain point value. Ratios use
     * geometric means, which a few forks with wide ranges can move, so these must also agree.
     */
    static Optional<ForkMetric> comparable(final Row row, final String point) {
        return of(row, point)
                .filter(value -> value.isPoint() && !value.isUncertain)
                .flatMap(value -> ofGeometricMeans(row, point).filter(CorrectedLatency::isPoint))
                .map(value -> upperBound(row, point));
    }

    private static ForkMetric lowerBound(final String point) {
        return new Percentile(StallMetrics.CORRECTED_LOW, point).where(OpenLoopMetrics::isRateReached);
    }

    /** Applies the raw bound to each fork, so that tables, comparisons and exports use the same values. */
    private static ForkMetric upperBound(final Row row, final String point) {
        final Percentile corrected = new Percentile(StallMetrics.CORRECTED, point);
        final Percentile raw = Percentile.of(row, point);
        final ForkMetric bounded = new ForkMetric() {
            @Override
            public double applyAsDouble(final ForkResult fork) {
                return Math.min(corrected.applyAsDouble(fork), raw.applyAsDouble(fork));
            }

            @Override
            public boolean isUncertain(final ForkResult fork) {
                // If the correction removed nothing, the schedule lag is the generator's own.
                return corrected.isUncertain(fork)
                        || (OpenLoopMetrics.isDistortedByScheduleLag(fork, point)
                                && raw.applyAsDouble(fork) <= MAX_POINT_RATIO * corrected.applyAsDouble(fork));
            }

            @Override
            public boolean isCensored(final ForkResult fork) {
                return corrected.isCensored(fork);
            }
        };
        return bounded.where(OpenLoopMetrics::isRateReached);
    }

    /** Returns the text of a table cell, such as {@code 14.6 us} or {@code ~20.1 us-2.05 ms}. */
    public String text() {
        return (isUncertain ? "~" : "")
                + (isPoint() ? "" : NumberFormats.duration(lowNs) + '-')
                + NumberFormats.duration(highNs);
    }

    /** Returns whether this is a single value rather than a range. */
    public boolean isPoint() {
        return lowNs == highNs;
    }
}
