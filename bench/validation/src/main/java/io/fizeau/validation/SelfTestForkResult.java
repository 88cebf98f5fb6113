package io.fizeau.validation;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.metric.StallMetrics;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The metrics of one fork of a self-test.
 *
 * @param result JMH's result.
 */
public record SelfTestForkResult(RunResult result) {
    /**
     * Returns a latency distribution over all messages of the fork.
     *
     * @param label such as {@link io.fizeau.bench.jmh.IterationMetrics#RESPONSE}.
     * @throws TransportException if the fork has no such distribution.
     */
    public LatencyDistribution latency(final String label) {
        if (secondaryResults().get(label) instanceof LatencyResult latency) {
            return latency.distribution();
        }
        throw missingResultError(label);
    }

    /** Returns the measurement iterations in order. */
    public List<IterationResult> iterations() {
        return List.copyOf(result.getAggregatedResult().getIterationResults());
    }

    /** Returns the fraction of the time in which client or server was stalled, or 0 if it was not measured. */
    public double stalledFraction() {
        return secondaryResults().containsKey(StallMetrics.FRACTION) ? metric(StallMetrics.FRACTION) : 0;
    }

    /**
     * Returns the value of a message counter.
     *
     * @param outcome the counter's name, such as {@code scheduled} or {@code accepted}.
     * @throws TransportException if the fork has no message counters.
     */
    public long messageCount(final String outcome) {
        return Math.round(metric("messages:" + outcome));
    }

    /**
     * Returns the score of a secondary result, in that result's unit.
     *
     * @param label such as {@code balancing:mean}.
     * @throws TransportException if the fork has no such result.
     */
    public double metric(final String label) {
        final Result<?> secondaryResult = secondaryResults().get(label);
        if (secondaryResult == null) {
            throw missingResultError(label);
        }
        return secondaryResult.getScore();
    }

    /**
     * Returns the minimum score over the iterations, in the benchmark's unit. It is the best estimate of a time
     * that noise can only increase.
     */
    public double minScore() {
        return result.getPrimaryResult().getStatistics().getMin();
    }

    @SuppressWarnings("rawtypes") // inherited from JMH
    private Map<String, Result> secondaryResults() {
        return result.getSecondaryResults();
    }

    private static TransportException missingResultError(final String label) {
        return new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                "the fork reported no " + label + ": check that the jar is from this build");
    }
}
