package io.fizeau.validation.peer;

/**
 * One short measurement of a reference.
 *
 * @param value the median round trip in ns, or the messages per second.
 * @param cpuNs the CPU time of both sides per message; NaN if it is unknown or includes other waiting than Fizeau's.
 */
public record PeerSample(double value, double cpuNs) {}
