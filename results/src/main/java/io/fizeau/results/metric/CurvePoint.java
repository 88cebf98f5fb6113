package io.fizeau.results.metric;

/**
 * One point of a row's percentile curve.
 *
 * @param percentile from 0 (min) to 100 (max).
 * @param latency the value in nanoseconds, as tables print it.
 * @param tailCount the number of samples of all forks that are ranked above it; 0 for the maximum.
 */
public record CurvePoint(double percentile, MetricValue latency, long tailCount) {}
