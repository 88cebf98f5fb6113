package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.jmh.IterationMetrics;
import io.fizeau.bench.jmh.LatencyResult;
import io.fizeau.core.error.RecoveryAction;
import io.fizeau.core.error.TransportException;
import io.fizeau.results.suite.Metrics;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * The metrics of one open-loop fork.
 *
 * @param achievedPerSecond the send rate in the measurement interval.
 * @param response the latency from the intended send time to the response.
 * @param scheduleLag the schedule lag.
 * @param scheduled the number of scheduled messages.
 * @param accepted the number that the transport accepted.
 * @param lost the number of accepted messages without a response.
 * @param corrupt the number of corrupt responses.
 * @param duplicated the number of duplicate responses.
 * @param reordered the number of out-of-order responses.
 * @param standingQueueFraction the longest queue that cannot drop and did not drain, as a fraction of the measurement
 *     time; 0 if the benchmark reports none.
 * @param overflowFraction the {@link Metrics#OVERFLOW}, or the {@link Metrics#UNANSWERED} requests.
 */
record StepMetrics(
        double achievedPerSecond,
        LatencyDistribution response,
        LatencyDistribution scheduleLag,
        double scheduled,
        double accepted,
        double lost,
        double corrupt,
        double duplicated,
        double reordered,
        double standingQueueFraction,
        double overflowFraction) {

    static StepMetrics of(final RunResult result) {
        return new StepMetrics(
                result.getPrimaryResult().getScore(),
                latency(result, IterationMetrics.RESPONSE),
                latency(result, IterationMetrics.SCHEDULE_LAG),
                count(result, "scheduled"),
                count(result, "accepted"),
                count(result, "lost"),
                count(result, "corrupt"),
                count(result, "duplicated"),
                count(result, "reordered"),
                Math.max(score(result, Metrics.STANDING_QUEUE.id()), score(result, Metrics.BLOCKING_QUEUE.id())),
                score(result, Metrics.OVERFLOW.id()) + score(result, Metrics.UNANSWERED.id()));
    }

    /** Returns the rate of the messages that were scheduled during a step: those sent in time, plus the backlog. */
    static double scheduledPerSecond(final RunResult result) {
        final double scheduled = count(result, "scheduled");
        return result.getPrimaryResult().getScore() * scheduled / Math.max(1, scheduled - count(result, "backlog"));
    }

    private static LatencyDistribution latency(final RunResult result, final String label) {
        if (result.getSecondaryResults().get(label) instanceof LatencyResult latency) {
            return latency.distribution();
        }
        throw new TransportException(
                RecoveryAction.FAIL_BENCHMARK,
                "the fork recorded no latencies because no message was scheduled; use a longer --time");
    }

    private static double count(final RunResult result, final String counterName) {
        return score(result, "messages:" + counterName);
    }

    static double score(final RunResult result, final String label) {
        final Result<?> secondary = result.getSecondaryResults().get(label);
        return secondary == null ? 0 : secondary.getScore();
    }
}
