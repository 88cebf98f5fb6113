package io.fizeau.transports.link.model;

/**
 * Models the latency from first transmission to delivery of a message whose packet is lost exactly once. Assumes a
 * symmetric path, a constant inter-packet gap, no queueing and no processing time, so the latency without loss is
 * RTT/2.
 *
 * <p>All times are non-negative nanoseconds; {@code gapNs} is the inter-packet gap. The functions are pure and throw
 * {@link io.fizeau.core.error.TransportException} for an argument out of range.
 */
public final class RecoveryLatency {
    private static final double TIME_THRESHOLD = 9 / 8.0;
    private static final int PACKET_THRESHOLD = 3;
    private static final int RTTVAR_MULTIPLIER = 4;

    private RecoveryLatency() {}

    /**
     * Returns the latency of NAK-based recovery: {@code 1.5 RTT + gap + NAK delay}. The next packet, the NAK and the
     * retransmission each take RTT/2.
     *
     * @param nakDelayNs the receiver's delay before it sends a NAK.
     */
    public static double nakNs(final double rttNs, final double gapNs, final double nakDelayNs) {
        checkRttAndGap(rttNs, gapNs);
        RangeChecks.checkAtLeast("nakDelayNs", nakDelayNs, 0);
        return 1.5 * rttNs + gapNs + nakDelayNs;
    }

    /**
     * Returns the latency of fast retransmit after three later packets are acknowledged: {@code 1.5 RTT + 3 gaps} (RFC
     * 9002 section 6.1.1, RFC 6675). Assumes no delayed ACKs.
     */
    public static double packetThresholdNs(final double rttNs, final double gapNs) {
        checkRttAndGap(rttNs, gapNs);
        return 1.5 * rttNs + PACKET_THRESHOLD * gapNs;
    }

    /**
     * Returns the latency of time-threshold loss detection (RFC 9002 section 6.1.2):
     * {@code max(9/8 RTT, granularity, RTT + gap) + RTT/2}. RACK (RFC 8985) uses a reordering window of a quarter of
     * the minimum RTT instead of an eighth.
     *
     * @param granularityNs the minimum time threshold; RFC 9002 recommends 1 ms.
     */
    public static double timeThresholdNs(final double rttNs, final double gapNs, final double granularityNs) {
        checkRttAndGap(rttNs, gapNs);
        RangeChecks.checkAtLeast("granularityNs", granularityNs, 0);
        return Math.max(Math.max(TIME_THRESHOLD * rttNs, granularityNs), rttNs + gapNs) + rttNs / 2;
    }

    /**
     * Returns the latency of SACK-based recovery, which uses the packet or time threshold, whichever is reached first.
     *
     * @param granularityNs the minimum time threshold.
     */
    public static double sackNs(final double rttNs, final double gapNs, final double granularityNs) {
        return Math.min(packetThresholdNs(rttNs, gapNs), timeThresholdNs(rttNs, gapNs, granularityNs));
    }

    /**
     * Returns the latency of a tail loss, which only a timer detects: {@code timer + RTT/2}. Assumes that the packet
     * sent on timeout carries the lost data.
     *
     * @param timerNs {@link #probeTimeoutNs} or {@link #retransmissionTimeoutNs}.
     */
    public static double tailNs(final double rttNs, final double timerNs) {
        RangeChecks.checkAtLeast("rttNs", rttNs, 0);
        RangeChecks.checkAtLeast("timerNs", timerNs, 0);
        return timerNs + rttNs / 2;
    }

    /**
     * Returns the PTO of RFC 9002 section 6.2.1 without backoff:
     * {@code SRTT + max(4 RTTVAR, granularity) + max_ack_delay}.
     */
    public static double probeTimeoutNs(
            final double smoothedRttNs, final double rttVarNs, final double granularityNs, final double maxAckDelayNs) {
        RangeChecks.checkAtLeast("maxAckDelayNs", maxAckDelayNs, 0);
        return retransmissionTimeoutNs(smoothedRttNs, rttVarNs, granularityNs, 0) + maxAckDelayNs;
    }

    /**
     * Returns the RTO of RFC 6298 section 2 without backoff: {@code max(min RTO, SRTT + max(granularity, 4 RTTVAR))}.
     * The RFC's minimum RTO is 1 s. Linux applies its minimum (200 ms, or the route's rto_min) to the second term
     * instead of the sum; to model Linux, pass that minimum as {@code granularityNs} and 0 as {@code minRtoNs}.
     */
    public static double retransmissionTimeoutNs(
            final double smoothedRttNs, final double rttVarNs, final double granularityNs, final double minRtoNs) {
        RangeChecks.checkAtLeast("smoothedRttNs", smoothedRttNs, 0);
        RangeChecks.checkAtLeast("rttVarNs", rttVarNs, 0);
        RangeChecks.checkAtLeast("granularityNs", granularityNs, 0);
        RangeChecks.checkAtLeast("minRtoNs", minRtoNs, 0);
        return Math.max(minRtoNs, smoothedRttNs + Math.max(granularityNs, RTTVAR_MULTIPLIER * rttVarNs));
    }

    /**
     * Returns the worst-case latency of FEC recovery with a block code: {@code RTT/2 + n gaps}. Assumes that blocks
     * always fill.
     *
     * @param blockPackets n, the number of source and repair packets per block, at least 1.
     */
    public static double fecNs(final double rttNs, final double gapNs, final int blockPackets) {
        checkRttAndGap(rttNs, gapNs);
        RangeChecks.checkAtLeast("blockPackets", blockPackets, 1);
        return rttNs / 2 + blockPackets * gapNs;
    }

    private static void checkRttAndGap(final double rttNs, final double gapNs) {
        RangeChecks.checkAtLeast("rttNs", rttNs, 0);
        RangeChecks.checkAtLeast("gapNs", gapNs, 0);
    }
}
