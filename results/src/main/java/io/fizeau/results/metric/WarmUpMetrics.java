package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import java.util.List;

/** The secondary results that describe a fork's warm-up. Stateless. */
public final class WarmUpMetrics {
    /** The duration of the adaptive warm-up in milliseconds. */
    public static final String TIME = "warmup:time";

    /** 1 if the adaptive warm-up reached its time limit, otherwise 0. */
    public static final String TIMED_OUT = "warmup:timedOut";

    /** The CPU time of the JIT compilers during an iteration, as a fraction of the iteration's duration. */
    public static final String JIT = "warmup:jit";

    private static final double MAX_JIT_FRACTION = 0.05;

    private WarmUpMetrics() {}

    /**
     * Returns whether at least half of the forks were measured before their warm-up reached a steady state. Fewer such
     * forks mostly widen the confidence interval. A fork without warm-up metrics counts as settled.
     */
    public static boolean isUnsettled(final List<ForkResult> forks) {
        final long unsettledCount =
                forks.stream().filter(WarmUpMetrics::isUnsettled).count();
        return unsettledCount > 0 && 2 * unsettledCount >= forks.size();
    }

    private static boolean isUnsettled(final ForkResult fork) {
        // Faster code cannot send more than a full link carries.
        return !LinkLoad.of(fork).isFull()
                && isUnsettled(ForkMetrics.secondary(fork, TIMED_OUT), ForkMetrics.secondary(fork, JIT));
    }

    /**
     * Returns whether the values of {@link #TIMED_OUT} and {@link #JIT} show that a fork had not reached a steady
     * state. NaN stands for an unknown value.
     */
    public static boolean isUnsettled(final double timedOut, final double jitFraction) {
        return timedOut > 0 || jitFraction > MAX_JIT_FRACTION;
    }
}
