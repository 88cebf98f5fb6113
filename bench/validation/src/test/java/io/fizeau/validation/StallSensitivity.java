package io.fizeau.validation;

/** How host stalls can move a measurement, and thus which misses of an {@link Expectation} they can explain. */
enum StallSensitivity {
    /** Counts and other exact results. */
    NONE,
    /** Medians and minima. They move in either direction, but only if a large part of the samples is stalled. */
    ROBUST,
    /** Rates, total times, and service times that dwarf a stall. Their relative error is at most the stalled fraction. */
    PROPORTIONAL,
    /** Latencies far above the length of a stall. A stall adds its length and the backlog that it leaves. */
    LONG_LATENCY;

    /** The stalled fraction that no host exceeds. */
    static final double NEVER = 1;

    private static final double ROBUST_LIMIT = 0.2;
    private static final double LONG_LATENCY_AMPLIFICATION = 10;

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
        };
        return Math.min(NEVER, fraction);
    }
}
