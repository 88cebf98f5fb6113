package io.fizeau.bench.common.stall;

/**
 * The stalls of one measurement interval. Immutable.
 *
 * @param log the stalls of client and server.
 * @param startNs the {@link System#nanoTime()} at which the interval started.
 * @param endNs the time at which it ended; later than the start.
 * @param pausedNs the time between its slices, which is excluded from the measurement and from the stall log.
 */
public record StallWindow(StallLog log, long startNs, long endNs, long pausedNs) {
    /** Creates a window without pauses. */
    public StallWindow(final StallLog log, final long startNs, final long endNs) {
        this(log, startNs, endNs, 0);
    }

    /**
     * Returns the window that consists of one or more slices.
     *
     * @param slicesNs the start and the end of each slice, in chronological order.
     */
    public static StallWindow ofSlices(final StallLog log, final long... slicesNs) {
        long pausedNs = 0;
        for (int i = 2; i < slicesNs.length; i += 2) {
            pausedNs += slicesNs[i] - slicesNs[i - 1];
        }
        return new StallWindow(
                slicesNs.length == 2 ? log : log.within(slicesNs),
                slicesNs[0],
                slicesNs[slicesNs.length - 1],
                pausedNs);
    }

    /** Returns the fraction of the measured time in which client or server was stalled, from 0 to 1. */
    public double stalledFraction() {
        return (double) log.stalledNs(startNs, endNs) / (endNs - startNs - pausedNs);
    }

    /** Returns the number of stalls per second of measured time. */
    public double stallsPerSecond() {
        return 1e9 * log.count(startNs, endNs) / (endNs - startNs - pausedNs);
    }

    /** Returns the duration of the longest stall. */
    public long maxStallNs() {
        return log.maxStallNs(startNs, endNs);
    }
}
