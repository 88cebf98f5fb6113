package io.fizeau.core.settings;

import java.util.Optional;

/**
 * What the path to the peer holds, from which a transport sizes its windows. If Fizeau knows the path's rate, because it
 * emulates or has probed it, it sets these values through the {@link CommonOptions}. Immutable.
 *
 * @param bdpBytes the bandwidth-delay product (BDP); positive.
 * @param queueBytes the capacity of the bottleneck's queue; 0 if it is unknown.
 */
public record PathCapacity(long bdpBytes, long queueBytes) {
    /** Covers a receiver that updates the window after each quarter. */
    private static final double WINDOW_PER_BDP = 1.5;
    /** Covers the scheduling delays of the hosts. */
    private static final int SPARE_BYTES = 128 << 10;
    /** The queue also holds the headers of the packets. */
    private static final double PAYLOAD_FRACTION = 0.94;

    /** Returns the capacity in a transport's settings; empty if it is unknown. */
    public static Optional<PathCapacity> of(final Settings settings) {
        return Optional.of(new PathCapacity(
                        settings.get(CommonOptions.PATH_BYTES), settings.get(CommonOptions.PATH_QUEUE)))
                .filter(path -> path.bdpBytes > 0);
    }

    /**
     * Returns the window for a sender without pacing and congestion control. It never exceeds the queue: the repair of a loss
     * opens the whole window at once, and a burst that overflowed the queue would cause the next loss, without end.
     */
    public long fixedWindowBytes() {
        final double ampleBytes = WINDOW_PER_BDP * bdpBytes + SPARE_BYTES;
        return (long) (queueBytes == 0 ? ampleBytes : Math.min(ampleBytes, PAYLOAD_FRACTION * queueBytes));
    }

    /** Returns a flow control window that leaves the rate to the sender's congestion control, even while it repairs a loss. */
    public long receiveWindowBytes() {
        return 2 * (bdpBytes + Math.max(bdpBytes, queueBytes));
    }
}
