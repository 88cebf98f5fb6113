package io.fizeau.bench.common.noise;

import java.time.Duration;

/**
 * The host stalls seen by a thread that spins on the clock.
 *
 * @param maxGapNs the maximum gap between two clock reads.
 * @param stalledFraction the fraction of time spent in gaps longer than {@link #GAP_THRESHOLD_NS}.
 */
public record HiccupProbe(long maxGapNs, double stalledFraction) {
    /** The threshold above which a gap counts as a stall. */
    public static final long GAP_THRESHOLD_NS = 50_000;

    /** Runs the probe by spinning on the calling thread for the given duration. */
    public static HiccupProbe run(final Duration duration) {
        final long startNs = System.nanoTime();
        final long endNs = startNs + duration.toNanos();
        long maxGapNs = 0;
        long stalledNs = 0;
        long previousNs = startNs;
        while (previousNs - endNs < 0) {
            final long nowNs = System.nanoTime();
            final long gapNs = nowNs - previousNs;
            if (gapNs > GAP_THRESHOLD_NS) {
                stalledNs += gapNs;
                maxGapNs = Math.max(maxGapNs, gapNs);
            }
            previousNs = nowNs;
        }
        return new HiccupProbe(maxGapNs, (double) stalledNs / duration.toNanos());
    }
}
