package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.RttEstimator;

/**
 * Adaptive reordering thresholds for loss detection. They start at the values of RFC 9002 section 6.1: three packets
 * and 9/8 RTT. A packet that is acknowledged after exceeding a threshold raises it, as section 6.1.1 recommends. As in
 * RACK (RFC 8985 section 6.2), the time threshold grows in steps of RTT/4 up to 2 RTT, and both reset after
 * {@value #RECOVERIES_UNTIL_RESET} loss recoveries without such reordering. Not thread-safe; allocation-free.
 */
final class ReorderingThresholds {
    private static final int MIN_PACKET_THRESHOLD = 3; // kPacketThreshold
    private static final int QUARTERS_PER_RTT = 4;
    private static final int RECOVERIES_UNTIL_RESET = 16;

    private long packetThreshold = MIN_PACKET_THRESHOLD;
    private int rttQuarters; // time threshold beyond one RTT, in quarters of an RTT
    private int recoveriesUntilReset;
    private long recoveryStartNs; // when the latest recovery began
    private boolean hasRecoveryStarted;
    private long largestAcked; // before the ACK being processed

    ReorderingThresholds(final long firstPacketNumber) {
        largestAcked = firstPacketNumber - 1;
    }

    /**
     * Returns the packet threshold. A packet is declared lost when the largest acknowledged packet number exceeds its
     * number by at least this threshold.
     */
    long packetThreshold() {
        return packetThreshold;
    }

    /**
     * Returns the time threshold. A packet is declared lost when a later packet has been acknowledged and at least this
     * much time has passed since the earlier packet was sent.
     */
    long lossDelayNs(final RttEstimator rtt, final long granularityNs) {
        return Math.max(rtt.lossDelayNs(granularityNs), rttQuarters == 0 ? 0 : lossDelayNs(rtt, rttQuarters));
    }

    private static long lossDelayNs(final RttEstimator rtt, final int rttQuarters) {
        return Math.max(rtt.smoothedNs(), rtt.latestNs()) / QUARTERS_PER_RTT * (QUARTERS_PER_RTT + rttQuarters);
    }

    /** Adapts the thresholds to a packet that is acknowledged {@code elapsedNs} after it was sent. */
    void onAcknowledged(
            final long packetNumber, final long elapsedNs, final RttEstimator rtt, final long granularityNs) {
        final long distance = largestAcked - packetNumber;
        if (distance <= 0) {
            return; // in order
        }
        if (distance >= MIN_PACKET_THRESHOLD) {
            packetThreshold = Math.max(packetThreshold, distance + 1);
            recoveriesUntilReset = RECOVERIES_UNTIL_RESET;
        }
        if (elapsedNs >= rtt.lossDelayNs(granularityNs)) {
            while (rttQuarters < QUARTERS_PER_RTT && elapsedNs >= lossDelayNs(rtt, rttQuarters)) {
                rttQuarters++;
            }
            recoveriesUntilReset = RECOVERIES_UNTIL_RESET;
        }
    }

    /** Called after an ACK has been processed. */
    void onAckEnd(final long newLargestAcked) {
        largestAcked = newLargestAcked;
    }

    /** Called when packets are declared lost. All losses within one RTT count as one recovery. */
    void onLost(final long latestSentNs, final long nowNs) {
        if (hasRecoveryStarted && latestSentNs - recoveryStartNs <= 0) {
            return;
        }
        hasRecoveryStarted = true;
        recoveryStartNs = nowNs;
        if (recoveriesUntilReset > 0 && --recoveriesUntilReset == 0) {
            packetThreshold = MIN_PACKET_THRESHOLD;
            rttQuarters = 0;
        }
    }
}
