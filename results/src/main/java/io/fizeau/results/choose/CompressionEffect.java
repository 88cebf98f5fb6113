package io.fizeau.results.choose;

import io.fizeau.results.metric.ForkMetrics;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import java.util.Optional;

/**
 * The effect of a transport's compression layers on one kind of data.
 *
 * @param ratio payload bytes per byte on the link.
 * @param breakEvenMbit the bandwidth at which goodput is the same without compression.
 */
record CompressionEffect(String spec, double ratio, double breakEvenMbit) {
    /**
     * Reads the effect from a row of the compression suite. Returns empty unless the row has these metrics for the
     * given data.
     */
    static Optional<CompressionEffect> of(final Row row, final String data) {
        final double breakEvenMbit = median(row, Metrics.BREAK_EVEN);
        return Double.isNaN(breakEvenMbit) || !row.key().param("data").equals(data)
                ? Optional.empty()
                : Optional.of(new CompressionEffect(
                        row.key().transport(), median(row, Metrics.COMPRESSION_RATIO), breakEvenMbit));
    }

    /**
     * Returns the factor by which goodput changes. On a slow link, the compression ratio limits this factor; on a fast
     * link, the compressor's speed does.
     */
    double goodputFactor(final double bandwidthMbit) {
        return Math.min(ratio, breakEvenMbit / bandwidthMbit);
    }

    private static double median(final Row row, final Metric metric) {
        return ForkMetrics.summarize(row, RowMetrics.read(row, metric).forkMetric())
                .median();
    }
}
