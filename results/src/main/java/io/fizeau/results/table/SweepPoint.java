package io.fizeau.results.table;

import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.validity.Validity;
import java.util.List;

/**
 * The results at one offered rate of a sweep, aggregated over all forks. The latencies are lower bounds if a
 * fork did not reach the rate.
 *
 * @param sustainedCount the number of forks that sustained the rate.
 * @param failedCount the number of forks that did not sustain the rate.
 * @param inconclusiveCount the number of forks without a decision.
 * @param hasConfirmation whether the counts and reasons are those of the longer forks that were to confirm the rate.
 * @param reasons the explanation of each failed or inconclusive fork.
 * @param validity that of the outcome at this rate, for which overload is the evidence.
 * @param rowValidity that of the measured values, as in every export.
 */
public record SweepPoint(
        double ratePerSecond,
        MetricValue achievedPerSecond,
        MetricValue p50Ns,
        MetricValue p99Ns,
        MetricValue p999Ns,
        MetricValue scheduleLagP99Ns,
        int sustainedCount,
        int failedCount,
        int inconclusiveCount,
        boolean hasConfirmation,
        List<String> reasons,
        Validity validity,
        Validity rowValidity) {
    /** Returns the combined outcome of the forks. */
    public RateOutcome outcome() {
        if (sustainedCount > 0) {
            return failedCount + inconclusiveCount == 0
                    ? RateOutcome.PASS
                    : failedCount == 0 ? RateOutcome.INCONCLUSIVE : RateOutcome.INCONSISTENT;
        }
        return failedCount > 0 && inconclusiveCount == 0 ? RateOutcome.FAIL : RateOutcome.INCONCLUSIVE;
    }

    /** Returns the number of forks with an outcome: sustained, failed or inconclusive. */
    public int forkCount() {
        return sustainedCount + failedCount + inconclusiveCount;
    }
}
