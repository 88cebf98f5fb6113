package io.fizeau.transports.arq.selective;

import io.fizeau.core.error.TransportException;

/**
 * The bounds and the initial value of the congestion window (RFC 9002 section 7.2).
 *
 * @param datagramBytes the maximum datagram size.
 * @param minBytes the minimum window, two datagrams.
 * @param maxBytes the maximum window.
 */
record WindowLimits(int datagramBytes, long minBytes, long maxBytes) {
    private static final int MAX_DATAGRAM_BYTES = 65_535;
    private static final int INITIAL_BYTES = 14_720;
    private static final int INITIAL_DATAGRAMS = 10;
    private static final int MIN_DATAGRAMS = 2;
    private static final double NS_PER_SECOND = 1e9;
    /** N in RFC 9002 section 7.7. Pacing slightly above cwnd/RTT keeps the window full despite RTT variation. */
    private static final double PACING_GAIN = 1.25;

    static WindowLimits of(final int maxDatagramBytes, final long maxWindowBytes) {
        if (maxDatagramBytes < 1 || maxDatagramBytes > MAX_DATAGRAM_BYTES) {
            throw TransportException.badRequest(
                    "maxDatagramBytes=" + maxDatagramBytes + " must be from 1 to " + MAX_DATAGRAM_BYTES);
        }
        final long minBytes = (long) MIN_DATAGRAMS * maxDatagramBytes;
        if (maxWindowBytes < minBytes) {
            throw TransportException.badRequest("maxWindowBytes=" + maxWindowBytes
                    + " must be at least two datagrams of " + maxDatagramBytes + " bytes");
        }
        return new WindowLimits(maxDatagramBytes, minBytes, maxWindowBytes);
    }

    long initialBytes() {
        return Math.min(
                maxBytes, Math.min((long) INITIAL_DATAGRAMS * datagramBytes, Math.max(minBytes, INITIAL_BYTES)));
    }

    /** Returns the pacing rate, saturating at {@link Long#MAX_VALUE}. */
    static long pacingBytesPerSecond(final long windowBytes, final long smoothedRttNs) {
        return smoothedRttNs <= 0
                ? Long.MAX_VALUE
                : Math.max(1, (long) (PACING_GAIN * NS_PER_SECOND * windowBytes / smoothedRttNs));
    }
}
