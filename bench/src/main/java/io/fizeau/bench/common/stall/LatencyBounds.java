package io.fizeau.bench.common.stall;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * Two distributions that bound the latency without host stalls. {@code docs/methodology/stall-correction.md} explains
 * the method.
 *
 * @param low the lower bound: the latencies of all messages, minus every delay that a stall may have caused.
 * @param high the upper bound: the raw latencies of the messages that were not excluded.
 * @param independence the test that must pass before messages are excluded; empty for a closed loop, which excludes no
 *     messages.
 */
public record LatencyBounds(
        LatencyDistribution low, LatencyDistribution high, Optional<IndependenceCheck> independence) {
    /**
     * The length of the recovery window after a stall, as a fraction of the stall's duration. It is enough to drain the
     * backlog at a utilization of one third. The length must not depend on the observed queue, or long queues would be
     * excluded more often than short ones.
     */
    private static final double RECOVERY_FRACTION = 0.5;

    /**
     * The maximum fraction of messages that may be excluded. Above it, the remaining messages are not a representative
     * sample.
     */
    private static final double MAX_EXCLUDED_FRACTION = 0.5;

    /**
     * Computes the bounds of a closed loop. A stall delays only one message, so the raw latency is the upper bound.
     *
     * @param raw all round trips; not empty.
     * @param slowMessages the round trips that exceeded {@link StallDetector#THRESHOLD_NS}.
     */
    public static LatencyBounds ofClosedLoop(
            final LatencyDistribution raw, final MessageLog slowMessages, final StallWindow stalls) {
        final Histogram low = raw.histogram().copy();
        final Histogram replacedValues = new Histogram(low);
        final long minNs = low.getMinValue();
        for (int i = 0; i < slowMessages.size(); i++) {
            final long rawNs = slowMessages.latencyNs(i);
            final long stalledNs =
                    stalls.log().stalledNs(slowMessages.intendedNs(i), slowMessages.intendedNs(i) + rawNs);
            replacedValues.recordValue(rawNs);
            low.recordValue(Math.max(minNs, rawNs - stalledNs));
        }
        low.subtract(replacedValues);
        return new LatencyBounds(LatencyDistribution.of(low), raw, Optional.empty());
    }

    /**
     * Computes the bounds of an open loop on one connection.
     *
     * @param messages all messages; not empty.
     * @param deadlineNs the latency that a lost message counts as.
     */
    public static LatencyBounds ofOpenLoop(final MessageLog messages, final long deadlineNs, final StallWindow stalls) {
        final long[] rawNs = new long[messages.size()];
        Arrays.setAll(rawNs, i -> messages.isLost(i) ? deadlineNs : messages.latencyNs(i));
        final StallLog windows = stalls.log().withRecovery(RECOVERY_FRACTION);
        final IndependenceCheck independence = IndependenceCheck.of(messages, windows, stalls.pausedNs());
        final BitSet excluded = new BitSet(rawNs.length);
        for (int i = 0; i < rawNs.length; i++) {
            excluded.set(i, windows.contains(messages.intendedNs(i)));
        }
        if (independence.hasFailed() || excluded.cardinality() > MAX_EXCLUDED_FRACTION * rawNs.length) {
            excluded.clear();
        }
        // Background threads of the transport or the JVM may have caused some stalls. Assume that those stalls delayed
        // the slowest messages.
        readmitSlowest(excluded, rawNs, (long) (stalls.backgroundFraction() * rawNs.length));
        final LatencyRecorder high = LatencyRecorder.withEpisodes();
        for (int i = excluded.nextClearBit(0); i < rawNs.length; i = excluded.nextClearBit(i + 1)) {
            if (messages.isLost(i)) {
                high.recordMissing(1, i > 0 && messages.isLost(i - 1) ? 0 : 1, deadlineNs);
            } else {
                high.record(rawNs[i]);
            }
        }
        return new LatencyBounds(subtractStalls(messages, rawNs, windows), high.drain(), Optional.of(independence));
    }

    /** Returns the fraction of the messages that {@link #high()} excludes, from 0 to 1. */
    public double excludedFraction() {
        return 1 - (double) high.count() / low.count();
    }

    private static void readmitSlowest(final BitSet excluded, final long[] rawNs, final long count) {
        final long[] sortedNs =
                excluded.stream().mapToLong(i -> rawNs[i]).sorted().toArray();
        final long limitNs = count < sortedNs.length ? sortedNs[sortedNs.length - 1 - (int) count] : -1;
        for (int i = excluded.nextSetBit(0); i >= 0; i = excluded.nextSetBit(i + 1)) {
            excluded.set(i, rawNs[i] <= limitNs);
        }
    }

    /**
     * Returns the number of losses in excess of the loss rate outside stalls. A stall causes losses if it overflows a
     * socket buffer.
     */
    private static long lossesCausedByStalls(final MessageLog messages, final StallLog stalls) {
        long lostCount = 0;
        long outsideStallCount = 0;
        long lostOutsideStallCount = 0;
        for (int i = 0; i < messages.size(); i++) {
            final int loss = messages.isLost(i) ? 1 : 0;
            lostCount += loss;
            if (!stalls.contains(messages.intendedNs(i))) {
                outsideStallCount++;
                lostOutsideStallCount += loss;
            }
        }
        return lostCount - lostOutsideStallCount * messages.size() / Math.max(1, outsideStallCount);
    }

    /**
     * Subtracts the stalled time from each latency. A message that queues behind its predecessor inherits the
     * predecessor's delay, as in Lindley's recursion.
     */
    private static LatencyDistribution subtractStalls(
            final MessageLog messages, final long[] rawNs, final StallLog stalls) {
        final long minNs = Arrays.stream(rawNs).min().orElseThrow();
        final LatencyRecorder low = LatencyRecorder.withoutEpisodes();
        long previousResponseNs = messages.intendedNs(0);
        long delayNs = 0;
        long excessLosses = lossesCausedByStalls(messages, stalls);
        for (int i = 0; i < rawNs.length; i++) {
            if (messages.isLost(i)) {
                low.record(excessLosses-- > 0 ? minNs : rawNs[i]);
                continue;
            }
            final long intendedNs = messages.intendedNs(i);
            final long responseNs = intendedNs + rawNs[i];
            final long inheritedNs =
                    intendedNs < previousResponseNs ? delayNs + stalls.stalledNs(previousResponseNs, responseNs) : 0;
            delayNs = Math.min(rawNs[i] - minNs, Math.max(inheritedNs, stalls.stalledNs(intendedNs, responseNs)));
            previousResponseNs = responseNs;
            low.record(rawNs[i] - delayNs);
        }
        return low.drain();
    }
}
