package io.fizeau.results.choose;

import io.fizeau.results.metric.ForkMetric;
import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OpenLoopMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;

/**
 * The forks of a row, checked against one limit. A percentile that is uncertain, for example because it has too few
 * samples, is bounded by the nearest lower and higher percentiles that are certain.
 *
 * @param value the metric in ns, aggregated over the forks as in the tables of a run.
 * @param worstNs the highest upper bound of any fork; infinite if lost messages determine the percentile.
 * @param passedForkCount the number of forks that meet the limit.
 * @param failedForkCount the number of forks that exceed it. The remaining forks are undecided.
 */
record LimitCheck(MetricLimit limit, MetricValue value, double worstNs, int passedForkCount, int failedForkCount) {
    static LimitCheck of(final Row row, final MetricLimit limit) {
        final List<Metric> orderedMetrics = limit.isPercentile()
                ? Metrics.PERCENTILES.stream().map(Metrics::percentile).toList()
                : List.of(limit.metric());
        final int limitIndex = orderedMetrics.indexOf(limit.metric());
        double worstNs = 0;
        int passedForkCount = 0;
        int failedForkCount = 0;
        for (final ForkResult fork : row.successfulForks()) {
            double lowerBoundNs = 0;
            double upperBoundNs = Double.POSITIVE_INFINITY;
            for (int i = 0; i < orderedMetrics.size(); i++) {
                final double valueNs = certainValueNs(row, fork, orderedMetrics.get(i));
                lowerBoundNs = i <= limitIndex && valueNs > lowerBoundNs ? valueNs : lowerBoundNs;
                final double boundNs =
                        Double.isNaN(valueNs) ? responseTimeWithLagNs(row, fork, orderedMetrics.get(i)) : valueNs;
                upperBoundNs = i >= limitIndex && boundNs < upperBoundNs ? boundNs : upperBoundNs;
            }
            worstNs = Math.max(worstNs, upperBoundNs);
            passedForkCount += upperBoundNs <= limit.limitNs() ? 1 : 0;
            failedForkCount += lowerBoundNs > limit.limitNs() ? 1 : 0;
        }
        return new LimitCheck(
                limit,
                MetricValue.of(RowMetrics.read(row, limit.metric()), row.successfulForks()),
                worstNs,
                passedForkCount,
                failedForkCount);
    }

    /** Returns the unused fraction of the limit in the worst fork; negative if the limit may be exceeded. */
    double margin() {
        return 1 - worstNs / limit.limitNs();
    }

    /**
     * Returns the fork's value of the metric: NaN if it is absent or uncertain, and infinity for a percentile that
     * falls among the lost messages.
     */
    private static double certainValueNs(final Row row, final ForkResult fork, final Metric metric) {
        final ForkMetric forkMetric = RowMetrics.read(row, metric).forkMetric();
        if (forkMetric.isCensored(fork) || isAmongLostRoundTrips(row, fork, new MetricLimit(metric, 1))) {
            return Double.POSITIVE_INFINITY;
        }
        return forkMetric.isUncertain(fork) ? Double.NaN : forkMetric.applyAsDouble(fork);
    }

    /**
     * Returns the response time including schedule lag, which is uncertain but still an upper bound. Returns NaN for a
     * closed loop or too few samples.
     */
    private static double responseTimeWithLagNs(final Row row, final ForkResult fork, final Metric metric) {
        return OpenLoopMetrics.isOpenLoop(row) ? OpenLoopMetrics.latencyNs(fork, "response", metric.id()) : Double.NaN;
    }

    /**
     * Returns whether a percentile of a closed loop falls among the lost messages. JMH samples a subset of the round
     * trips, so this method overestimates the lost fraction.
     */
    private static boolean isAmongLostRoundTrips(final Row row, final ForkResult fork, final MetricLimit limit) {
        final double lostCount = ForkMetrics.count(fork, ForkMetrics.LOST);
        return limit.isPercentile()
                && !OpenLoopMetrics.isOpenLoop(row)
                && lostCount > (lostCount + fork.samples().count()) * limit.tailFraction();
    }
}
