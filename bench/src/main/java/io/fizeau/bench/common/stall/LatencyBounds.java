package io.fizeau.bench.common.stall;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.latency.LatencyRecorder;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import org.HdrHistogram.Histogram;

/**
 * Two distributions that bracket the latency without host stalls. {@code docs/methodology/stall-correction.md} explains the method.
 *
 * @param low all messages, less every delay that a stall may have caused.
 * @param high the raw latencies of the messages that were not excluded.
 * @param independence the test that permits exclusion; empty for a closed loop, which excludes nothing.
 */
public record LatencyBounds(
        LatencyDistribution low, LatencyDistribution high, Optional<IndependenceCheck> independence) {
    /**
     * The recovery window, as a fraction of the stall: enough to drain the backlog at a utilisation of one third. It must
     * not depend on the observed queue, or long queues would be excluded more often than short ones.
     */
    private static final double RECOVERY_FRACTION = 0.5;

    /** Beyond this, the remaining messages are not a representative sample. */
    private static final double MAX_EXCLUDED_FRACTION = 0.5;

    /**
     * Computes the bounds of a closed loop. A stall delays only one message, so the raw latency is the upper bound.
     *
     * @param raw all round trips; not empty.
     * @param slow the round trips that exceeded {@link StallDetector#THRESHOLD_NS}.
     */
    public static LatencyBounds ofClosedLoop(
            final LatencyDistribution raw, final MessageLog slow, final StallWindow stalls) {
        final Histogram low = raw.histogram().copy();
        final Histogram replaced = new Histogram(low);
        final long minNs = low.getMinValue();
        for (int i = 0; i < slow.size(); i++) {
            final long rawNs = slow.latencyNs(i);
            final long stalledNs = stalls.log().stalledNs(slow.intendedNs(i), slow.intendedNs(i) + rawNs);
            replaced.recordValue(rawNs);
            low.recordValue(Math.max(minNs, rawNs - stalledNs));
        }
        low.subtract(replaced);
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
        // The transport's or the JVM's own threads may have caused some stalls. Assume that these were the worst.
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

    /** A stall can overflow a socket buffer. Returns the losses beyond the loss rate outside the stalls. */
    private static long lossesCausedByStalls(final MessageLog messages, final StallLog stalls) {
        long lost = 0;
        long outside = 0;
        long lostOutside = 0;
        for (int i = 0; i < messages.size(); i++) {
            final int loss = messages.isLost(i) ? 1 : 0;
            lost += loss;
            if (!stalls.contains(messages.intendedNs(i))) {
                outside++;
                lostOutside += loss;
            }
        }
        return lost - lostOutside * messages.size() / Math.max(1, outside);
    }

    /** A message that queues behind its predecessor inherits that message's delay, as in Lindley's recursion. */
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
