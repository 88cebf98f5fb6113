package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;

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

    /** Returns how many forks were measured before they had settled. Forks without these metrics do not count. */
    public static long unsettledForks(final Row row) {
        return row.okForks().stream().filter(WarmUpMetrics::isUnsettled).count();
    }

    private static boolean isUnsettled(final ForkResult fork) {
        return ForkMetrics.secondary(fork, TIMED_OUT) > 0 || ForkMetrics.secondary(fork, JIT) > MAX_JIT_FRACTION;
    }
}
