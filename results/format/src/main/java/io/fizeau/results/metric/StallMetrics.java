package io.fizeau.results.metric;

/** The secondary results that describe the host stalls of a fork. Stateless. */
public final class StallMetrics {
    /** The fraction of a CPU quota's periods in which the cgroup was throttled; absent without a quota. */
    public static final String THROTTLED = "cgroup:throttled";

    /** The fraction of the run time, from 0 to 1, during which the client or the server was stalled. */
    public static final String FRACTION = "stalls:fraction";

    /** The number of stalls per second. */
    public static final String RATE = "stalls:rate";

    /** The longest stall in nanoseconds. */
    public static final String MAX = "stalls:max";

    private StallMetrics() {}
}
