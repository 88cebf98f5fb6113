package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.ClusterMetrics;

/** The secondary results that describe host stalls and the stall-corrected latencies of a fork. Stateless. */
public final class StallMetrics {
    /** The upper bound: the raw latencies of the messages scheduled outside stalls and their recovery windows. */
    public static final String CORRECTED = "corrected";

    /** The lower bound: the latencies of all messages minus the stall time that they overlap. */
    public static final String CORRECTED_LOW = "corrected.low";

    /** The fraction of the run time, from 0 to 1, during which the client or the server was stalled. */
    public static final String FRACTION = "stalls:fraction";

    /** The longest stall in nanoseconds. */
    public static final String MAX = "stalls:max";

    /** The fraction of the messages that {@link #CORRECTED} excludes. */
    public static final String EXCLUDED = "stalls:excluded";

    /** The fraction of the run time during which background threads of the client or the server used a CPU. */
    public static final String BACKGROUND_THREADS = "stalls:background";

    /** The number of stalls that began while a message was in flight. */
    public static final String IN_FLIGHT = "stalls:inFlight";

    /** The expected value of {@link #IN_FLIGHT} if stalls are independent of the messages. */
    public static final String IN_FLIGHT_EXPECTED = "stalls:inFlight.expected";

    /** 1 if the independence check failed, so that the fork excluded no messages; otherwise 0. */
    public static final String DEPENDENT = "stalls:dependent";

    /** The shortest stall that is detected, in nanoseconds. */
    public static final long THRESHOLD_NS = 50_000;

    private static final String LEGACY_FRACTION = "legacyCorrection:stalled";
    private static final String LEGACY_MAX = "legacyCorrection:longest";

    private StallMetrics() {}

    /** Returns the {@link #FRACTION} of a fork, or NaN if it recorded no stalls. */
    public static double fraction(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, fork.secondary(FRACTION).isPresent() ? FRACTION : LEGACY_FRACTION);
    }

    /** Returns whether any successful fork of the row recorded stalls. */
    public static boolean isRecorded(final Row row) {
        return ForkMetrics.summarize(row, StallMetrics::fraction).isPresent();
    }

    /** Returns the longest stall of a fork in nanoseconds, or NaN if it recorded no stalls. */
    public static double maxStallNs(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, fork.secondary(MAX).isPresent() ? MAX : LEGACY_MAX);
    }

    /**
     * Returns whether the fork comes from an earlier version that may have removed stalls from metrics that are now
     * raw. Those versions did not report the JIT metric.
     */
    public static boolean hasLegacyCorrection(final ForkResult fork) {
        return fork.secondary(WarmUpMetrics.JIT).isEmpty()
                && (fork.secondary("balancing:mean").isPresent()
                        || (fork.secondary(ClusterMetrics.UNAVAILABILITY.id()).isPresent()
                                && fork.secondary(ClusterMetrics.FAULTS.id()).isEmpty())
                        || (fork.secondary("affected.estimated:max").isPresent()
                                && fork.secondary(LEGACY_FRACTION).isPresent()));
    }

    /** Returns whether a label belongs to the Kaplan-Meier estimates of earlier versions, which are ignored. */
    static boolean isObsolete(final String label) {
        return label.startsWith("legacyCorrection") || label.equals("censored");
    }
}
