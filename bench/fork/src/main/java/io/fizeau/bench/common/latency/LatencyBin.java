package io.fizeau.bench.common.latency;

import java.io.Serializable;

/**
 * The latencies of the messages whose intended send time falls into one time interval.
 *
 * @param startNs the start of the interval on the {@link System#nanoTime()} clock; a multiple of the width.
 * @param widthNs the length of the interval, a power of two.
 * @param count the number of messages, at least 1.
 * @param sumNs the sum of their latencies.
 * @param maxNs the highest of their latencies.
 */
public record LatencyBin(long startNs, long widthNs, long count, long sumNs, long maxNs) implements Serializable {}
