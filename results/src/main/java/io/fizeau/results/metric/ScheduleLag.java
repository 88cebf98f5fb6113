package io.fizeau.results.metric;

/**
 * The schedule lag of a load generator.
 *
 * @param ns the lag in nanoseconds.
 * @param isMax whether it is the max, which replaces the p99 if there are too few messages.
 */
public record ScheduleLag(double ns, boolean isMax) {}
