package io.fizeau.bench.stall;

/**
 * The stalls of one iteration. Immutable.
 *
 * @param log the stalls of client and server.
 * @param startNs the {@link System#nanoTime()} at which the iteration started.
 * @param endNs the time at which it ended; later than the start.
 */
public record StallWindow(StallLog log, long startNs, long endNs) {
    /** Returns the fraction of the time in which client or server was stalled, from 0 to 1. */
    public double stalledFraction() {
        return (double) log.stalledNs(startNs, endNs) / (endNs - startNs);
    }

    /** Returns the duration of the longest stall. */
    public long maxNs() {
        return log.maxNs(startNs, endNs);
    }

    /** Returns the part of {@link #stalledFraction()} that other threads of client and server may have caused. */
    public double backgroundFraction() {
        return Math.min(stalledFraction(), (double) Math.max(0, log.backgroundCpuNs()) / (endNs - startNs));
    }
}
