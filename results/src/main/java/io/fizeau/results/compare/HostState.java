package io.fizeau.results.compare;

/**
 * One state of the host.
 *
 * @param coreToCoreNs the median core-to-core round trip.
 * @param ratio the geometric mean over the rounds in which the state occurred.
 */
public record HostState(double coreToCoreNs, double ratio) {}
