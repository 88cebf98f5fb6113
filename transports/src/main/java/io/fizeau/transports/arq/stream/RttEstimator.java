package io.fizeau.transports.arq.stream;

import io.fizeau.core.error.TransportException;

/**
 * Estimates the RTT of one path and derives timeouts from it. Reads no clock.
 *
 * <p>Smoothing follows RFC 6298 section 2 (alpha 1/8, beta 1/4), and ACK delay handling RFC 9002 section 5. RTTVAR uses
 * the SRTT from before the sample, as in RFC 6298 and RFC 9002 appendix A.7. The caller applies any backoff. Not
 * thread-safe; allocation-free.
 */
public final class RttEstimator {
    private static final double ALPHA = 1 / 8.0;
    private static final double BETA = 1 / 4.0;
    private static final double TIME_THRESHOLD = 9 / 8.0;
    private static final int K = 4;

    private final long initialNs;
    private boolean hasSample;
    private long latestNs;
    private long minNs;
    private double smoothedNs;
    private double variationNs;

    /**
     * Creates an estimator.
     *
     * @param initialNs the SRTT until the first sample. RFC 9002 section 6.2.2 recommends 333 ms for an unknown path.
     * @throws TransportException if the initial RTT is less than 1.
     */
    public RttEstimator(final long initialNs) {
        if (initialNs < 1) {
            throw TransportException.badRequest("initialNs=" + initialNs + " must be at least 1");
        }
        this.initialNs = initialNs;
        reset();
    }

    /** Discards all samples, as for a new path. */
    public void reset() {
        hasSample = false;
        latestNs = 0;
        minNs = 0;
        smoothedNs = initialNs;
        variationNs = initialNs / 2.0;
    }

    /**
     * Resets the minimum RTT to the latest sample. RFC 9002 section 5.2 recommends this after persistent congestion,
     * because the path RTT may have increased.
     */
    public void resetMinRtt() {
        minNs = latestNs;
    }

    /**
     * Adds an RTT sample. The caller must skip ambiguous ACKs (RFC 6298 section 3) and take one sample per ACK, from
     * the largest newly acknowledged packet (RFC 9002 section 5.1).
     *
     * @param sampleNs the time from send to ACK. Negative values count as 0.
     * @param ackDelayNs the ACK delay reported by the peer. Negative values count as 0. It is ignored if subtracting it
     *     would give less than the minimum RTT.
     * @param maxAckDelayNs the cap on the reported delay, at least 0.
     */
    public void onSample(final long sampleNs, final long ackDelayNs, final long maxAckDelayNs) {
        latestNs = Math.max(0, sampleNs);
        if (!hasSample) {
            hasSample = true;
            minNs = latestNs;
            smoothedNs = latestNs;
            variationNs = latestNs / 2.0;
            return;
        }
        minNs = Math.min(minNs, latestNs);
        final long delayNs = Math.max(0, Math.min(ackDelayNs, maxAckDelayNs));
        final long adjustedNs = latestNs - minNs >= delayNs ? latestNs - delayNs : latestNs;
        variationNs += BETA * (Math.abs(smoothedNs - adjustedNs) - variationNs);
        smoothedNs += ALPHA * (adjustedNs - smoothedNs);
    }

    /** Returns whether there was a sample since construction or the last {@link #reset()}. */
    public boolean hasSample() {
        return hasSample;
    }

    /** Returns the latest sample including ACK delay, or 0 if there is none. */
    public long latestNs() {
        return latestNs;
    }

    /** Returns the minimum sample including ACK delay, or 0 if there is none. */
    public long minNs() {
        return minNs;
    }

    /** Returns the smoothed RTT (SRTT) excluding ACK delay, rounded down. */
    public long smoothedNs() {
        return (long) smoothedNs;
    }

    /** Returns the RTT variation (RTTVAR), rounded down. */
    public long variationNs() {
        return (long) variationNs;
    }

    /**
     * Returns the RTO of RFC 6298 section 2: {@code SRTT + max(granularity, 4 * RTTVAR)}, clamped to the limits.
     *
     * @param granularityNs the timer granularity, at least 0.
     * @param minRtoNs the minimum RTO; 1 s in the RFC.
     * @param maxRtoNs the maximum RTO, not below the minimum; at least 60 s in the RFC.
     */
    public long retransmissionTimeoutNs(final long granularityNs, final long minRtoNs, final long maxRtoNs) {
        return Math.min(maxRtoNs, Math.max(minRtoNs, (long) baseTimeoutNs(granularityNs)));
    }

    /**
     * Returns the PTO of RFC 9002 section 6.2.1: {@code SRTT + max(4 * RTTVAR, granularity) + maxAckDelay}, saturating
     * at {@link Long#MAX_VALUE}.
     *
     * @param granularityNs the timer granularity, at least 0. The RFC recommends 1 ms.
     * @param maxAckDelayNs the peer's max ACK delay, at least 0.
     */
    public long probeTimeoutNs(final long granularityNs, final long maxAckDelayNs) {
        return (long) (baseTimeoutNs(granularityNs) + maxAckDelayNs);
    }

    /**
     * Returns the time threshold for loss detection of RFC 9002 section 6.1.2:
     * {@code max(9/8 * max(SRTT, latest RTT), granularity)}.
     *
     * @param granularityNs the timer granularity, at least 0.
     */
    public long lossDelayNs(final long granularityNs) {
        return Math.max((long) (TIME_THRESHOLD * Math.max(smoothedNs, (double) latestNs)), granularityNs);
    }

    private double baseTimeoutNs(final long granularityNs) {
        return smoothedNs + Math.max((double) granularityNs, K * variationNs);
    }

    @Override
    public String toString() {
        return "smoothed " + smoothedNs() + " ns, variation " + variationNs() + " ns, min " + minNs + " ns";
    }
}
