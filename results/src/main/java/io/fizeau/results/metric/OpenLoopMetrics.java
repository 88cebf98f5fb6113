package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metrics;
import java.util.concurrent.TimeUnit;

/**
 * The metrics of an open-loop fork: latencies from the intended send time, schedule lag, and message counters. Times
 * are in nanoseconds. A missing value is NaN, or 0 for a counter. Stateless.
 */
public final class OpenLoopMetrics {
    /** The minimum fraction of the scheduled messages that a transport must accept to sustain the offered rate. */
    static final double MIN_ACCEPTED_FRACTION = 0.995;

    /** The maximum p99 schedule lag, as a fraction of the response time. */
    private static final double MAX_SCHEDULE_LAG_FRACTION = 0.10;

    /** Schedule lag below this value is about the cost of one poll and is ignored. */
    public static final double NEGLIGIBLE_SCHEDULE_LAG_NS = 10_000;

    /** Absorbs the rounding error when computing a rank. */
    private static final double EPSILON = 1e-6;

    private OpenLoopMetrics() {}

    /** Returns whether the row is an open-loop benchmark. */
    public static boolean isOpenLoop(final Row row) {
        return row.suite().filter(suite -> suite.loop() == LoadModel.OPEN).isPresent();
    }

    /**
     * Returns a message counter of the fork.
     *
     * @param counter the name of the counter, such as {@code scheduled}, {@code accepted} or {@code lost}.
     */
    public static double count(final ForkResult fork, final String counter) {
        return ForkMetrics.count(fork, "messages:" + counter);
    }

    /** Returns the fraction of the scheduled messages that were accepted, or NaN if none were scheduled. */
    public static double acceptedFraction(final ForkResult fork) {
        final double scheduledCount = count(fork, "scheduled");
        return scheduledCount > 0 ? count(fork, "accepted") / scheduledCount : Double.NaN;
    }

    /**
     * Returns the fraction of the scheduled messages that were accepted before the iteration ended, or NaN if none were
     * scheduled.
     */
    public static double acceptedInTimeFraction(final ForkResult fork) {
        final double scheduledCount = count(fork, "scheduled");
        return scheduledCount > 0
                ? (scheduledCount - Math.max(count(fork, "backlog"), count(fork, "unsent"))) / scheduledCount
                : Double.NaN;
    }

    /**
     * Returns whether the transport sustained the offered rate. A backlog that drains only after the load has stopped
     * does not count as sustained, unless it is transient.
     */
    static boolean isRateSustained(final ForkResult fork) {
        final double fraction = Saturation.isBacklogTransient(ForkMetrics.secondary(fork, Metrics.STANDING_QUEUE.id()))
                ? acceptedFraction(fork)
                : Math.min(acceptedFraction(fork), acceptedInTimeFraction(fork));
        return !(fraction < MIN_ACCEPTED_FRACTION);
    }

    /** Returns the measured time, including an extension that JMH does not time; NaN without message counters. */
    public static double measuredMs(final ForkResult fork) {
        final double sentCount = acceptedInTimeFraction(fork) * count(fork, "scheduled");
        return TimeUnit.SECONDS.toMillis(1) * sentCount / ForkMetrics.throughputPerSecond(fork);
    }

    /** Returns the number of lost and unsent messages. Percentiles count them as censored at the deadline. */
    public static double missingCount(final ForkResult fork) {
        return count(fork, "lost") + count(fork, "unsent");
    }

    /**
     * Returns whether a response-time percentile is only a lower bound, because its rank falls among messages that are
     * censored at the deadline. Missing messages do not affect lower percentiles.
     *
     * @param percentileName {@code p50} to {@code p99.99}, or {@code max}.
     */
    public static boolean isCensored(final ForkResult fork, final String percentileName) {
        if (missingCount(fork) == 0) {
            return false;
        }
        if (percentileName.equals("max")) {
            return true;
        }
        // Messages that are not on time either exceeded the deadline or are missing.
        final double rank =
                Math.ceil(Double.parseDouble(percentileName.substring(1)) / 100 * count(fork, "scheduled") - EPSILON);
        return count(fork, "onTime") < rank;
    }

    static boolean isLagExcessive(final double lagNs, final double responseNs) {
        return lagNs > Math.max(NEGLIGIBLE_SCHEDULE_LAG_NS, MAX_SCHEDULE_LAG_FRACTION * responseNs);
    }
}
