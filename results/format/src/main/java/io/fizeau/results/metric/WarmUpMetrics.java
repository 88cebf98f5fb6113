package io.fizeau.results.metric;

/** The secondary results that describe a fork's warm-up. Stateless. */
public final class WarmUpMetrics {
    /** The duration of the adaptive warm-up in milliseconds. */
    public static final String TIME = "warmup:time";

    /** 1 if the adaptive warm-up reached its time limit, otherwise 0. */
    public static final String TIMED_OUT = "warmup:timedOut";

    /** The CPU time of the JIT compilers during an iteration, as a fraction of the iteration's duration. */
    public static final String JIT = "warmup:jit";

    /** The highest rate in the second half of a fork's measurement, divided by that in the first half. */
    public static final String DRIFT = "warmup:drift";

    /** The factor by which a suite's score still improved: during an iteration, or shortly before the warm-up's time limit. */
    public static final String SPEED_UP = "warmup:speedUp";

    /** The seconds that an iteration would have needed for the steady state of its queues; absent if it had them. */
    public static final String NEEDED_TIME = "warmup:neededTime";

    /** The fraction of a stream's iterations in which it filled its link, which ends its ramp-up. */
    public static final String LINK_FULL = "warmup:linkFull";

    private WarmUpMetrics() {}
}
