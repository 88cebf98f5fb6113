package io.fizeau.results.run;

import java.util.List;

/**
 * A primary or secondary result of JMH. Values that JMH did not write are NaN.
 *
 * @param score JMH's aggregate over all forks.
 * @param scoreError the half-width of JMH's 99.9% confidence interval; not used for verdicts.
 * @param median JMH's median over all forks; in SampleTime the median of the samples.
 * @param unit for example {@code ns/op}, {@code ops/s} or {@code B/op}.
 * @param forks the data of each fork.
 */
public record JmhMetric(double score, double scoreError, double median, String unit, List<ForkData> forks) {}
