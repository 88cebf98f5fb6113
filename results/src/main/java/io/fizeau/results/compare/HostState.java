package io.fizeau.results.compare;

/**
 * The ratio of two time-sliced rows at one level of core-to-core latency.
 *
 * @param coreToCoreNs the median core-to-core round trip.
 * @param ratio the geometric mean over the rounds in which this level occurred.
 */
public record HostState(double coreToCoreNs, double ratio) {}
