package io.fizeau.transports.arq.selective;

import java.util.concurrent.TimeUnit;

/**
 * Options of {@link SelectiveRepeat}.
 *
 * @param congestion the congestion control algorithm.
 * @param isPaced whether datagrams are paced, if the congestion controller provides a rate.
 * @param ackEvery the maximum number of data datagrams per ACK, at least 1.
 * @param maxAckDelayNs the maximum ACK delay. Each side assumes that its peer uses the same value.
 * @param granularityNs the timer granularity (kGranularity of RFC 9002 section 6.1.2).
 * @param inFlightDatagrams the window of {@link CongestionAlgorithm#FIXED}, capped at the receive window; 0 selects the
 *     receive window. If the receive window is twice this value, the sender does not stall during loss recovery.
 */
public record SelectiveOptions(
        CongestionAlgorithm congestion,
        boolean isPaced,
        int ackEvery,
        long maxAckDelayNs,
        long granularityNs,
        int inFlightDatagrams) {
    /** The default options. */
    public static final SelectiveOptions DEFAULT = new SelectiveOptions(
            CongestionAlgorithm.CUBIC,
            true,
            8,
            TimeUnit.MICROSECONDS.toNanos(250),
            TimeUnit.MILLISECONDS.toNanos(1),
            0);
}
