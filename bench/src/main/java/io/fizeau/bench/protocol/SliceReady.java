package io.fizeau.bench.protocol;

/**
 * A fork's notice that it has no messages in flight and may be stopped. It describes the fork's last slice.
 *
 * @param iteration the number of JMH iterations that the fork has begun, including the warm-up.
 * @param slice the number of measured slices that have ended.
 * @param leadInNs when the slice's unrecorded traffic started.
 * @param startNs when its measurement started.
 * @param endNs when its measurement ended.
 * @param medianNs its median latency; 0 if it has none.
 */
public record SliceReady(long iteration, long slice, long leadInNs, long startNs, long endNs, long medianNs) {}
