package io.fizeau.bench.common.latency;

import io.fizeau.results.run.DisturbanceKind;

/**
 * An interval in which something other than the transport may have delayed messages.
 *
 * @param startNs the start on the {@link System#nanoTime()} clock, which the processes of a host share.
 * @param endNs the end.
 */
public record Disturbance(DisturbanceKind kind, long startNs, long endNs) {
    /** Returns the length of the interval. */
    public long durationNs() {
        return endNs - startNs;
    }
}
