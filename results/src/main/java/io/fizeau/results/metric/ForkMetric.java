package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;
import java.util.function.ToDoubleFunction;

/** The value that a fork contributes to a statistic over forks; NaN if the fork has none. */
@FunctionalInterface
public interface ForkMetric extends ToDoubleFunction<ForkResult> {
    /**
     * Returns whether the value is a percentile that the data does not support. Such a fork is not excluded, because in
     * a closed loop the slow forks are the ones with few samples.
     */
    default boolean isUncertain(final ForkResult fork) {
        return false;
    }

    /** Returns whether the value is a percentile that is uncertain by the {@link StallRule}. */
    default boolean isDeterminedByStalls(final ForkResult fork) {
        return false;
    }

    /**
     * Returns whether the value is only a lower bound, because missing messages are recorded with the deadline as their
     * latency, or because the fork was overloaded.
     */
    default boolean isCensored(final ForkResult fork) {
        return false;
    }

    /**
     * Returns whether the values of at least half of the forks are censored. The ratio of two censored medians is
     * unknown.
     */
    default boolean isMedianCensored(final List<ForkResult> forks) {
        return 2 * forks.stream().filter(this::isCensored).count() >= Math.max(1, forks.size());
    }
}
