package io.fizeau.results.metric;

import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Samples;
import java.util.List;

/**
 * The rule that says which results measure the host's stalls instead of the transport. Stalls can
 * determine a percentile if they delay more messages than lie beyond it, and are long enough to explain its value. Such
 * a percentile is uncertain. A fork that recorded no stalls has none. Stateless.
 */
public final class StallRule {
    /**
     * The latency that stalls can explain, in multiples of the longest stall. Stalls can follow each other, and the
     * backlog of an open loop takes time to drain.
     */
    private static final double MAX_DELAY_IN_LONGEST_STALLS = 4;

    /** The tolerated stalled fraction of a stream. One busy process per CPU causes about 0.75. */
    private static final double MAX_STALLED_FRACTION = 0.4;

    private static final double NS_PER_MS = 1e6;

    private StallRule() {}

    /**
     * Returns whether the row is a saturating stream whose rate the OS scheduler determines. Flow control lets it advance only
     * while client and server both run, so the rate follows the overlap of their CPU time.
     */
    public static boolean determinesThroughput(final Row row) {
        return row.mode().equals("thrpt")
                && !OpenLoopMetrics.isOpenLoop(row)
                && ForkMetrics.summarize(row, RecordedStalls::fraction).median() > MAX_STALLED_FRACTION;
    }

    /** Returns whether host stalls can determine a percentile of the message latencies, which has one cluster per fork. */
    static boolean canDetermine(final List<ForkResult> forks, final MergedPercentile percentile) {
        double count = 0;
        double delayedCount = 0;
        double tailCount = 0;
        double explainedTailCount = 0;
        for (int i = 0; i < forks.size(); i++) {
            final Samples samples = percentile.clusters().get(i);
            final double delayedFraction =
                    delayedFraction(forks.get(i)) * shareOfLongStalls(forks.get(i), percentile.valueNs());
            final long tailOfFork = samples.countAbove(Math.nextDown(percentile.valueNs()));
            count += samples.count();
            delayedCount += Double.isNaN(delayedFraction) ? 0 : delayedFraction * samples.count();
            tailCount += tailOfFork;
            explainedTailCount += percentile.valueNs() <= maxDelayNs(forks.get(i)) ? tailOfFork : 0;
        }
        // One long stall does not explain the slow messages of other forks.
        return delayedCount / count > (100 - percentile.percent()) / 100
                && 2 * explainedTailCount >= tailCount
                && forks.stream().anyMatch(fork -> percentile.valueNs() <= maxDelayNs(fork));
    }

    /**
     * Returns whether stalls make up most of an open loop's mean latency in the median fork. The messages that are due within a
     * stall wait for half of it on average.
     */
    static boolean determinesMean(final List<ForkResult> forks, final ForkMetric meanNs) {
        final ForkMetric stalledShare = fork -> fork.latencies().disturbancesNs(DisturbanceKind.HOST_STALL).stream()
                        .mapToDouble(stallNs -> 0.5 * stallNs * stallNs)
                        .sum()
                / (NS_PER_MS * OpenLoopMetrics.measuredMs(fork))
                / meanNs.applyAsDouble(fork);
        return ForkMetrics.summarize(forks, stalledShare).median() > 0.5;
    }

    /** Returns the share of the timeline's stalled time that is in stalls long enough to explain a latency; 1 if it has none. */
    private static double shareOfLongStalls(final ForkResult fork, final double latencyNs) {
        double totalNs = 0;
        double longNs = 0;
        for (final long stallNs : fork.latencies().disturbancesNs(DisturbanceKind.HOST_STALL)) {
            totalNs += stallNs;
            longNs += MAX_DELAY_IN_LONGEST_STALLS * stallNs >= latencyNs ? stallNs : 0;
        }
        return totalNs > 0 ? longNs / totalNs : 1;
    }

    /** Returns the highest latency that the fork's stalls can explain, or NaN if it recorded no stalls. */
    public static double maxDelayNs(final ForkResult fork) {
        return MAX_DELAY_IN_LONGEST_STALLS * RecordedStalls.maxStallNs(fork);
    }

    /** Returns the fraction of the messages that stalls delayed, or NaN if it is unknown. */
    private static double delayedFraction(final ForkResult fork) {
        if (OpenLoopMetrics.count(fork, "scheduled") > 0) {
            // An open loop keeps to its schedule during a stall.
            return RecordedStalls.fraction(fork);
        }
        // A closed loop has one message in flight, so each stall delays one round trip.
        final double meanRoundTripSeconds = ForkMetrics.mergedSecondary(fork, "service") / 1e9;
        return ForkMetrics.mergedSecondary(fork, StallMetrics.RATE) * meanRoundTripSeconds;
    }
}
