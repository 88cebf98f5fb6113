package io.fizeau.validation;

/** How host stalls can move a measurement, and thus which misses of an {@link Expectation} they can explain. */
public enum StallSensitivity {
    /** Counts and other exact results. */
    NONE,
    /** Medians and minima. They move in either direction, but only if a large part of the samples is stalled. */
    ROBUST,
    /** Rates and total times. Their relative error is at most the stalled fraction. */
    PROPORTIONAL,
    /** Latencies far above the length of a stall. A stall adds its length and the backlog that it leaves. */
    LONG_LATENCY,
    /** Means of latencies of about the length of a stall. Queueing amplifies each stall. */
    MEAN_LATENCY,
    /** Tail percentiles of about the length of a stall. A few stalls can raise them by any factor. */
    TAIL;

    /** The stalled fraction that no host exceeds. */
    static final double NEVER = 1;

    private static final double ROBUST_LIMIT = 0.2;
    private static final double LONG_LATENCY_AMPLIFICATION = 10;

    /** A p99 has 1% of the messages beyond it, so a tenth of that already shifts it. */
    private static final double TAIL_LIMIT = 0.001;

    /**
     * Stalls of length S in a fraction f of the time add about f S / (2 (1 - u)^2) to the mean response time of a queue
     * with utilization u. For stalls of 100 ms, as on shared virtual machines, a utilization of 50% and a mean of 1.5 ms,
     * the relative excess is 130 f.
     */
    private static final double MEAN_LATENCY_AMPLIFICATION = 130;

    /**
     * Returns the stalled fraction above which the host can explain a miss, or {@link #NEVER}.
     *
     * @param measured a finite value outside the tolerance.
     * @param missedBound the nearer bound of the tolerance.
     */
    double explainingFraction(final double measured, final double missedBound) {
        final double relativeMiss = Math.abs(measured / missedBound - 1);
        final boolean isTooHigh = measured > missedBound;
        final double fraction = switch (this) {
            case NONE -> NEVER;
            case ROBUST -> ROBUST_LIMIT;
            case PROPORTIONAL -> relativeMiss;
            case LONG_LATENCY -> isTooHigh ? relativeMiss / LONG_LATENCY_AMPLIFICATION : NEVER;
            case MEAN_LATENCY -> isTooHigh ? relativeMiss / MEAN_LATENCY_AMPLIFICATION : NEVER;
            case TAIL -> isTooHigh ? TAIL_LIMIT : NEVER;
        };
        return Math.min(NEVER, fraction);
    }
}
