package io.fizeau.bench.fork.load;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.results.suite.SizeClass;

/**
 * The latencies of one size class in a phase. Immutable.
 *
 * @param latencies the latencies of all its messages; a missing message counts as the deadline.
 * @param missingCount the number of its messages that were lost or never sent.
 */
public record SizeClassLatency(SizeClass sizeClass, LatencyDistribution latencies, long missingCount) {}
