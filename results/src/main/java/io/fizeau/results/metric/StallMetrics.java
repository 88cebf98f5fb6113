package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;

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

    /** Returns the {@link #FRACTION} of a fork, or NaN if it recorded no stalls. */
    public static double fraction(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, FRACTION);
    }

    /** Returns whether any successful fork of the row recorded stalls. */
    public static boolean isRecorded(final Row row) {
        return ForkMetrics.summarize(row, StallMetrics::fraction).isPresent();
    }

    /** Returns the longest stall of a fork in nanoseconds, or NaN if it recorded no stalls. */
    public static double maxStallNs(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, MAX);
    }
}
