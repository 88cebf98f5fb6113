package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Optional;

/**
 * The score that JMH itself computed over all forks of a row, in the unit of a metric. Immutable.
 *
 * @param error the half-width of JMH's 99.9% confidence interval, which treats iterations as independent; NaN if JMH wrote none.
 */
public record JmhScore(double score, double error) {
    /** Returns JMH's result for a metric. It is empty if the metric is derived, or if the forks come from several JMH runs. */
    public static Optional<JmhScore> of(final Row row, final Metric metric) {
        final List<ForkResult> forks = row.successfulForks();
        if (forks.isEmpty()) {
            return Optional.empty();
        }
        final JmhResult result = forks.get(0).result().orElseThrow();
        final JmhMetric primary = result.primary();
        if (primary.forks().size() != forks.size()) {
            return Optional.empty();
        }
        final String id = metric.id();
        if (id.equals(Metrics.TIME.id()) || id.equals(Metrics.SAMPLE_MEAN.id())) {
            return Optional.of(scaled(primary, ForkMetrics.nsPerOp(primary.unit())));
        }
        if (id.equals(Metrics.THROUGHPUT.id())) {
            return Optional.of(scaled(primary, ForkMetrics.opsPerSecond(primary.unit())));
        }
        return (id.equals(MetricReaders.SCORE) ? Optional.of(primary) : result.secondary(id))
                .map(found -> scaled(found, 1));
    }

    private static JmhScore scaled(final JmhMetric metric, final double factor) {
        return new JmhScore(factor * metric.score(), factor * metric.scoreError());
    }
}
