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
 * The forks of a row, checked against one limit. An uncertain percentile is bounded by the certain ones around it.
 *
 * @param value the metric in ns, aggregated over the forks as in the tables of a run.
 * @param worstNs the highest upper bound of any fork; infinite if lost messages determine the percentile.
 * @param forksWithin the number of forks that meet the limit.
 * @param forksBeyond the number of forks that exceed it. The remaining forks are undecided.
 */
record LimitCheck(MetricLimit limit, MetricValue value, double worstNs, int forksWithin, int forksBeyond) {
    static LimitCheck of(final Row row, final MetricLimit limit) {
        final List<Metric> ordered = limit.isPercentile()
                ? Metrics.PERCENTILES.stream().map(Metrics::percentile).toList()
                : List.of(limit.metric());
        final int limitIndex = ordered.indexOf(limit.metric());
        double worstNs = 0;
        int forksWithin = 0;
        int forksBeyond = 0;
        for (final ForkResult fork : row.successfulForks()) {
            double lowNs = 0;
            double highNs = Double.POSITIVE_INFINITY;
            for (int i = 0; i < ordered.size(); i++) {
                final double valueNs = certainNs(row, fork, ordered.get(i));
                lowNs = i <= limitIndex && valueNs > lowNs ? valueNs : lowNs;
                final double boundNs = Double.isNaN(valueNs) ? withScheduleLagNs(row, fork, ordered.get(i)) : valueNs;
                highNs = i >= limitIndex && boundNs < highNs ? boundNs : highNs;
            }
            worstNs = Math.max(worstNs, highNs);
            forksWithin += highNs <= limit.limitNs() ? 1 : 0;
            forksBeyond += lowNs > limit.limitNs() ? 1 : 0;
        }
        return new LimitCheck(
                limit,
                MetricValue.of(RowMetrics.read(row, limit.metric()), row.successfulForks()),
                worstNs,
                forksWithin,
                forksBeyond);
    }

    /** Returns the unused fraction of the limit in the worst fork; negative if the limit may be exceeded. */
    double margin() {
        return 1 - worstNs / limit.limitNs();
    }

    /** Returns NaN for an absent or uncertain value, and infinity for a percentile among the lost messages. */
    private static double certainNs(final Row row, final ForkResult fork, final Metric metric) {
        final ForkMetric reader = RowMetrics.read(row, metric).forkMetric();
        if (reader.isCensored(fork) || isAmongLostRoundTrips(row, fork, new MetricLimit(metric, 1))) {
            return Double.POSITIVE_INFINITY;
        }
        return reader.isUncertain(fork) ? Double.NaN : reader.applyAsDouble(fork);
    }

    /** A response time that includes schedule lag is uncertain, but still an upper bound. Returns NaN for too few samples. */
    private static double withScheduleLagNs(final Row row, final ForkResult fork, final Metric metric) {
        return OpenLoopMetrics.isOpenLoop(row) ? OpenLoopMetrics.latencyNs(fork, "response", metric.id()) : Double.NaN;
    }

    /** JMH samples a subset of the round trips, so this overestimates the lost fraction. */
    private static boolean isAmongLostRoundTrips(final Row row, final ForkResult fork, final MetricLimit limit) {
        final double lost = ForkMetrics.count(fork, ForkMetrics.LOST);
        return limit.isPercentile()
                && !OpenLoopMetrics.isOpenLoop(row)
                && lost > (lost + fork.samples().count()) * limit.tailFraction();
    }
}
