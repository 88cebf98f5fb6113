package io.fizeau.bench.jmh;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.Aggregator;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ResultRole;
import org.openjdk.jmh.results.ScalarDerivativeResult;

/**
 * A JMH result that carries a full latency distribution. Aggregation over iterations and forks merges the
 * distributions, so the percentiles cover all messages; JMH's scalar results would average them.
 *
 * <p>The score is the mean. The derivative results are {@code :p50}, {@code :p90}, {@code :p99}, {@code :p99.9},
 * {@code :p99.99} and {@code :max}, in nanoseconds. {@code :supported} is the highest of these percentiles up to which
 * there are enough samples ({@link LatencyDistribution#isSupported}), or 0.
 */
public final class LatencyResult extends Result<LatencyResult> {
    private static final long serialVersionUID = 1L;

    private static final String UNIT = "ns";
    private static final double[] PERCENTILES = {50, 90, 99, 99.9, 99.99};

    private final LatencyDistribution distribution;

    /** Creates a result with the given label. */
    public LatencyResult(final String label, final LatencyDistribution distribution) {
        super(ResultRole.SECONDARY, label, of(distribution.meanNs()), UNIT, AggregationPolicy.AVG);
        this.distribution = distribution;
    }

    /** Returns the distribution, merged over everything that this result aggregates. */
    public LatencyDistribution distribution() {
        return distribution;
    }

    @Override
    protected Aggregator<LatencyResult> getThreadAggregator() {
        return LatencyResult::merge;
    }

    @Override
    protected Aggregator<LatencyResult> getIterationAggregator() {
        return LatencyResult::merge;
    }

    @Override
    protected Collection<? extends Result<?>> getDerivativeResults() {
        final List<Result<?>> results = new ArrayList<>();
        for (final double percentile : PERCENTILES) {
            results.add(derivativeResult(percentileName(percentile), (double) distribution.percentileNs(percentile)));
        }
        results.add(derivativeResult("max", (double) distribution.maxNs()));
        final double supported = Arrays.stream(PERCENTILES)
                .takeWhile(distribution::isSupported)
                .max()
                .orElse(0);
        results.add(new ScalarDerivativeResult(
                label + ':' + Metrics.SUPPORTED_SUFFIX, supported, "%", AggregationPolicy.MIN));
        return results;
    }

    private Result<?> derivativeResult(final String name, final double valueNs) {
        return new ScalarDerivativeResult(label + ':' + name, valueNs, UNIT, AggregationPolicy.AVG);
    }

    static String percentileName(final double percentile) {
        return percentile == Math.rint(percentile) ? "p" + (long) percentile : "p" + percentile;
    }

    private static LatencyResult merge(final Collection<LatencyResult> results) {
        final String label = results.iterator().next().getLabel();
        return new LatencyResult(
                label,
                LatencyDistribution.merge(
                        results.stream().map(LatencyResult::distribution).toList()));
    }
}
