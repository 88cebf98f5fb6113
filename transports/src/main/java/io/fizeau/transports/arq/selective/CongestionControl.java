package io.fizeau.transports.arq.selective;

import io.fizeau.transports.arq.stream.RttEstimator;

/**
 * Congestion controller of one connection. It is notified of sent, acknowledged and lost datagrams and reads no clock.
 *
 * <p>Times are monotonic nanoseconds, such as those of {@link System#nanoTime()}. Sizes are whole datagrams and must be
 * the same when a datagram is sent, acknowledged or lost. Not thread-safe. No method throws or allocates. The default
 * callbacks do nothing.
 */
interface CongestionControl {
    /**
     * Returns the congestion window (cwnd), which is at least two datagrams unless a smaller fixed window is
     * configured.
     */
    long windowBytes();

    /**
     * Returns the pacing rate, at least 1, or {@link Long#MAX_VALUE} for no pacing.
     *
     * @param smoothedRttNs the smoothed RTT; 0 or less disables pacing.
     */
    default long pacingBytesPerSecond(final long smoothedRttNs) {
        return WindowLimits.pacingBytesPerSecond(windowBytes(), smoothedRttNs);
    }

    /**
     * Called when a datagram that counts towards the window is sent.
     *
     * @param bytesInFlight the bytes in flight, including this datagram.
     */
    default void onSent(final long nowNs, final int bytes, final long bytesInFlight) {}

    /**
     * Called when a datagram that was not declared lost is first acknowledged.
     *
     * @param isWindowLimited whether cwnd or pacing limited the sender. The window does not grow while the sender is
     *     application-limited (RFC 9002 section 7.8).
     * @param rtt the RTT estimate, including the sample from this ACK.
     */
    default void onAcknowledged(
            final long nowNs,
            final int bytes,
            final long sentNs,
            final boolean isWindowLimited,
            final RttEstimator rtt) {}

    /**
     * Called when datagrams are declared lost. The window is reduced at most once per RTT, so it is not reduced if all
     * of the lost datagrams were sent before the last reduction.
     *
     * @param bytes the total size of the lost datagrams.
     * @param latestSentNs the latest send time of the lost datagrams.
     */
    default void onLost(final long nowNs, final long bytes, final long latestSentNs) {}

    /** Called on persistent congestion (RFC 9002 section 7.6), after {@link #onLost} for the same datagrams. */
    default void onPersistentCongestion(final long nowNs) {}

    /**
     * Called when one or more datagrams that were declared lost are acknowledged. If all losses that caused the last
     * window reduction prove spurious, the controller may undo that reduction. Losses that caused earlier reductions
     * are ignored.
     *
     * @param bytes the total size of the acknowledged datagrams.
     * @param latestSentNs the latest send time of the acknowledged datagrams.
     */
    default void onSpuriousLoss(final long nowNs, final long bytes, final long latestSentNs) {}

    /** Returns ssthresh, or {@link Long#MAX_VALUE} before the first loss. */
    long slowStartThresholdBytes();

    /** Returns whether the controller is in slow start; always false for an algorithm without slow start. */
    default boolean isInSlowStart() {
        return windowBytes() < slowStartThresholdBytes();
    }
}
