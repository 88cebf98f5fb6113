package io.fizeau.results.metric;

import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import java.util.List;
import java.util.Optional;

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
     * Returns the number of forks that were measured before their warm-up reached a steady state. Forks without warm-up
     * metrics are not counted.
     */
    public static long unsettledForkCount(final Row row) {
        return row.successfulForks().stream().filter(WarmUpMetrics::isUnsettled).count();
    }

    /** Returns the warning for a group of successful forks, or empty if all of them reached a steady state. */
    public static Optional<String> warning(final List<ForkResult> forks) {
        final long unsettledCount =
                forks.stream().filter(WarmUpMetrics::isUnsettled).count();
        return unsettledCount == 0
                ? Optional.empty()
                : Optional.of("warm-up had not settled in " + unsettledCount + " of "
                        + NumberFormats.pluralize(forks.size(), "fork"));
    }

    private static boolean isUnsettled(final ForkResult fork) {
        return isUnsettled(ForkMetrics.secondary(fork, TIMED_OUT), ForkMetrics.secondary(fork, JIT));
    }

    /**
     * Returns whether the values of {@link #TIMED_OUT} and {@link #JIT} show that a fork had not reached a steady
     * state. NaN stands for an unknown value.
     */
    public static boolean isUnsettled(final double timedOut, final double jitFraction) {
        return timedOut > 0 || jitFraction > MAX_JIT_FRACTION;
    }
}
