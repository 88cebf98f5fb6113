package io.fizeau.results.table;

import io.fizeau.results.stats.Summary;
import io.fizeau.results.validity.Validity;
import java.util.List;

/**
 * The results at one offered rate of a sweep. Summaries are over forks. A fork that did not reach the rate has no latency.
 *
 * @param sustained the number of forks that sustained the rate.
 * @param failed the number of forks that did not.
 * @param inconclusive the number of forks without a decision.
 * @param reasons the distinct explanations of the failed and inconclusive forks.
 */
public record SweepPoint(
        double ratePerSecond,
        Summary achievedPerSecond,
        Summary p50Ns,
        Summary p99Ns,
        Summary p999Ns,
        Summary scheduleLagP99Ns,
        int sustained,
        int failed,
        int inconclusive,
        List<String> reasons,
        Validity validity) {
    /** Returns the combined outcome of the forks. */
    public RateOutcome outcome() {
        if (sustained > 0) {
            return failed + inconclusive == 0
                    ? RateOutcome.PASS
                    : failed == 0 ? RateOutcome.INCONCLUSIVE : RateOutcome.INCONSISTENT;
        }
        return failed > 0 && inconclusive == 0 ? RateOutcome.FAIL : RateOutcome.INCONCLUSIVE;
    }

    /** Returns the number of forks that count. */
    public int forks() {
        return sustained + failed + inconclusive;
    }
}
