package io.fizeau.bench.common.stall;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Estimates how far another host's {@link System#nanoTime()} is ahead, by Cristian's algorithm (Probabilistic clock
 * synchronization, 1989). The error is at most half of the shortest round trip, and 0 if both directions take the same time.
 * Clocks drift, so an estimate serves only the interval that has just ended. Stateless.
 */
public final class ClockOffset {
    private static final int MIN_READINGS = 2;
    private static final int MAX_READINGS = 8;

    /** Limits the pause of the load on a long path, where one slow reading matters less. */
    private static final long BUDGET_NS = TimeUnit.MILLISECONDS.toNanos(20);

    private ClockOffset() {}

    /**
     * Blocks for a few readings of the other clock.
     *
     * @param otherClock requests a reading, and returns empty if there is no response.
     * @return the other clock minus the own one in nanoseconds, or empty if a request had no response.
     */
    public static OptionalLong estimateNs(final LongSupplier ownClock, final Supplier<OptionalLong> otherClock) {
        long offsetNs = 0;
        long minRoundTripNs = Long.MAX_VALUE;
        long elapsedNs = 0;
        for (int i = 0; i < MIN_READINGS || (i < MAX_READINGS && elapsedNs < BUDGET_NS); i++) {
            final long sentNs = ownClock.getAsLong();
            final OptionalLong otherNs = otherClock.get();
            final long roundTripNs = ownClock.getAsLong() - sentNs;
            if (otherNs.isEmpty()) {
                return OptionalLong.empty();
            }
            if (roundTripNs < minRoundTripNs) {
                minRoundTripNs = roundTripNs;
                offsetNs = otherNs.getAsLong() - (sentNs + roundTripNs / 2);
            }
            elapsedNs += roundTripNs;
        }
        return OptionalLong.of(offsetNs);
    }
}
