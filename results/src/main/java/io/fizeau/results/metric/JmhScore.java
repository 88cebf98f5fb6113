package io.fizeau.results.metric;

import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;

/**
 * The score that JMH itself computed over all forks of a row, in the unit of a metric. Immutable.
 *
 * @param error the half-width of JMH's 99.9% confidence interval, which treats iterations as independent; NaN if JMH wrote none.
 */
public record JmhScore(double score, double error) {
    private static final JmhScore NONE = new JmhScore(Double.NaN, Double.NaN);

    /** Returns JMH's result for a metric. It is NaN if the metric is not one of JMH's, or if the forks come from several results. */
    public static JmhScore of(final Row row, final Metric metric) {
        final List<JmhResult> results = row.successfulForks().stream()
                .filter(fork -> fork.indexInResult() == 0)
                .flatMap(fork -> fork.result().stream())
                .toList();
        if (results.size() != 1) {
            return NONE;
        }
        final JmhMetric primary = results.get(0).primary();
        final String id = metric.id();
        if (id.equals(Metrics.TIME.id())
                || (id.equals(Metrics.SAMPLE_MEAN.id()) && row.suite().isEmpty())) {
            return scaled(primary, ForkMetrics.nsPerOp(primary.unit()));
        }
        if (id.equals(Metrics.THROUGHPUT.id())) {
            return scaled(primary, ForkMetrics.opsPerSecond(primary.unit()));
        }
        if (id.equals(MetricReaders.SCORE)) {
            return scaled(primary, 1);
        }
        return results.get(0)
                .secondary(id)
                .filter(secondary -> secondary.unit().equals(metric.unit()))
                .map(secondary -> scaled(secondary, 1))
                .orElse(NONE);
    }

    private static JmhScore scaled(final JmhMetric metric, final double factor) {
        return new JmhScore(factor * metric.score(), factor * metric.scoreError());
    }
}
