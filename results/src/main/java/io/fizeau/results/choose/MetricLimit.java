package io.fizeau.results.choose;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;

/** An upper limit for a latency percentile or for the CPU time per message. */
public record MetricLimit(Metric metric, double limitNs) {
    boolean isPercentile() {
        return Metrics.PERCENTILES.contains(metric.id());
    }

    /** Returns the fraction of messages above the percentile; 0 for the maximum. */
    double tailFraction() {
        return metric.equals(Metrics.MAX)
                ? 0
                : 1 - Double.parseDouble(metric.id().substring(1)) / 100;
    }

    @Override
    public String toString() {
        return metric.id() + " <= " + NumberFormats.duration(limitNs);
    }
}
