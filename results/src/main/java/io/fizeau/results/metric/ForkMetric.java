package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;

/** The one number that a fork contributes to a statistic over forks; NaN where it has none. */
@FunctionalInterface
public interface ForkMetric extends ToDoubleFunction<ForkResult> {
    /**
     * {@return whether the number is only what was observed: a percentile with too few messages beyond it} Such a fork counts like any
     * other, because in a closed loop the slow forks are those with few messages.
     *
     * @param fork any fork.
     */
    default boolean isUncertain(final ForkResult fork) {
        return false;
    }

    /** Returns whether the value is only a lower bound, because missing messages count as the deadline. */
    default boolean isCensored(final ForkResult fork) {
        return false;
    }

    /** Returns whether at least half of the forks are censored. The ratio of two such values is unknown. */
    default boolean isMedianCensored(final List<ForkResult> forks) {
        return 2 * forks.stream().filter(this::isCensored).count() >= Math.max(1, forks.size());
    }

    /**
     * {@return the same metric, without a number for some forks}
     *
     * @param isCounted false for a fork that shall have none.
     */
    default ForkMetric where(final Predicate<ForkResult> isCounted) {
        final ForkMetric all = this;
        return new ForkMetric() {
            @Override
            public double applyAsDouble(final ForkResult fork) {
                return isCounted.test(fork) ? all.applyAsDouble(fork) : Double.NaN;
            }

            @Override
            public boolean isUncertain(final ForkResult fork) {
                return isCounted.test(fork) && all.isUncertain(fork);
            }

            @Override
            public boolean isCensored(final ForkResult fork) {
                return isCounted.test(fork) && all.isCensored(fork);
            }
        };
    }
}
