package io.fizeau.results.run;

import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How JMH aggregates a secondary result over iterations and forks. The names are those of its {@code AggregationPolicy}. JMH's JSON
 * does not state the policy, and omits the iterations in which a profiler reported nothing, which count as 0.
 */
public enum JmhPolicy {
    /** The arithmetic mean. */
    AVG,
    /** The total. */
    SUM,
    /** The largest value. */
    MAX,
    /** The smallest value. */
    MIN;

    private static final double RELATIVE_TOLERANCE = 1e-6;

    /** Returns the first policy that gives a score from its raw data; empty if none does, or if there are no data. */
    public static Optional<JmhPolicy> of(
            final double score, final DoubleSummaryStatistics values, final long iterationCount) {
        return Stream.of(values())
                .filter(policy -> values.getCount() > 0
                        && Math.abs(policy.apply(values, iterationCount) - score)
                                <= RELATIVE_TOLERANCE * Math.abs(score))
                .findFirst();
    }

    /** Aggregates the values that some of the iterations have. */
    public double apply(final DoubleSummaryStatistics values, final long iterationCount) {
        final boolean hasZeros = values.getCount() < iterationCount;
        return switch (this) {
            case AVG -> values.getSum() / Math.max(iterationCount, values.getCount());
            case SUM -> values.getSum();
            case MAX -> hasZeros ? Math.max(0, values.getMax()) : values.getMax();
            case MIN -> hasZeros ? Math.min(0, values.getMin()) : values.getMin();
        };
    }
}
