package io.fizeau.results.run;

import java.util.List;
import java.util.Map;

/**
 * A primary or secondary result of JMH. Values that JMH did not write are NaN.
 *
 * @param score JMH's aggregate over all forks.
 * @param scoreError the half-width of JMH's 99.9% confidence interval; not used for verdicts.
 * @param percentiles JMH's percentiles over all forks, by percent. In SampleTime, they are those of the samples. Empty for a
 *     secondary result.
 * @param unit for example {@code ns/op}, {@code ops/s} or {@code B/op}.
 * @param forks the data of each fork.
 */
public record JmhMetric(
        double score, double scoreError, Map<String, Double> percentiles, String unit, List<ForkData> forks) {
    /** Returns one of the percentiles, such as 99.9, or NaN if JMH did not write it. */
    public double percentile(final double percent) {
        return percentiles.getOrDefault(Double.toString(percent), Double.NaN);
    }
}
