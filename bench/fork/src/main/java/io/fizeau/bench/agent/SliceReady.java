package io.fizeau.bench.agent;

/**
 * A fork's notification that it has no messages in flight and may be suspended. It describes the fork's last slice.
 *
 * @param iterationCount the number of JMH iterations that the fork has begun, including the warm-up.
 * @param sliceCount the number of measured slices that have ended; 0, as are the times, if the fork merges its slices.
 * @param leadInStartNs when the slice's lead-in, the unrecorded traffic before the measurement, started.
 * @param startNs when the slice's measurement started.
 * @param endNs when the slice's measurement ended.
 * @param medianNs the median of the slice's round trips; 0 if it has none.
 */
public record SliceReady(
        long iterationCount, long sliceCount, long leadInStartNs, long startNs, long endNs, long medianNs) {}
