package io.fizeau.results.metric;

/**
 * The schedule lag of a load generator: how far it fell behind the intended send times.
 *
 * @param lagNs the lag in nanoseconds.
 * @param isMax whether the value is the maximum rather than the p99, which requires more messages.
 */
public record ScheduleLag(double lagNs, boolean isMax) {}
