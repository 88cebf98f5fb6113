package io.fizeau.bench.agent;

/**
 * Makes the slices of an iteration add up to its time. Each slice ends only after its last invocation, and a plain iteration has one
 * such overrun. With one in every slice, a fork would reach a timer that a plain fork does not. Not thread-safe.
 */
public final class SliceLengths {
    private final long plannedNs;
    private final int slicesPerIteration;
    private int endedCount;
    private long overrunNs;

    SliceLengths(final long plannedNs, final int slicesPerIteration) {
        this.plannedNs = plannedNs;
        this.slicesPerIteration = slicesPerIteration;
    }

    /** Returns the length of the slice after one that took the given time. It is at least half of the planned length. */
    long nextNs(final long tookNs) {
        overrunNs = ++endedCount % slicesPerIteration == 0 ? 0 : overrunNs + tookNs - plannedNs;
        return Math.max(plannedNs / 2, plannedNs - Math.max(0, overrunNs));
    }
}
