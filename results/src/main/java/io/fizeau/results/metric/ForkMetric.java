package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/** The value that a fork contributes to a statistic over forks; NaN if the fork has none. */
@FunctionalInterface
public interface ForkMetric extends ToDoubleFunction<ForkResult> {
    /** Returns why the data of some forks does not support their value. */
    default Uncertainty uncertainty(final List<ForkResult> forks) {
        return Uncertainty.NONE;
    }

    /** Returns whether too few samples lie beyond a percentile. Its {@link #uncertainty} may name another cause first. */
    default boolean hasFewSamples(final List<ForkResult> forks) {
        return false;
    }

    /** Returns the value of some forks if it comes from their merged histograms, and not from the value of each. */
    default Optional<MergedPercentile> merge(final List<ForkResult> forks) {
        return Optional.empty();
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
