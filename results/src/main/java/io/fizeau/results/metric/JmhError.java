package io.fizeau.results.metric;

import io.fizeau.results.run.JmhMetric;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.List;

/** The error that JMH itself reports for a score: the half-width of its 99.9% confidence interval. Stateless. */
public final class JmhError {
    private JmhError() {}

    /**
     * Returns the error in the unit of the metric. It is NaN if JMH has none, if the metric is not one of JMH's scores, or if the
     * row's forks come from several results.
     */
    public static double of(final Row row, final Metric metric) {
        final List<JmhResult> results = row.successfulForks().stream()
                .filter(fork -> fork.indexInResult() == 0)
                .flatMap(fork -> fork.result().stream())
                .toList();
        if (results.size() != 1) {
            return Double.NaN;
        }
        final JmhMetric primary = results.get(0).primary();
        final String id = metric.id();
        if (id.equals(Metrics.TIME.id()) || id.equals(Metrics.SAMPLE_MEAN.id())) {
            return primary.scoreError() * ForkMetrics.nsPerOp(primary.unit());
        }
        if (id.equals(Metrics.THROUGHPUT.id())) {
            return primary.scoreError() * ForkMetrics.opsPerSecond(primary.unit());
        }
        if (id.equals(MetricReaders.SCORE)) {
            return primary.scoreError();
        }
        return results.get(0)
                .secondary(id)
                .filter(secondary -> secondary.unit().equals(metric.unit()))
                .map(JmhMetric::scoreError)
                .orElse(Double.NaN);
    }
}
