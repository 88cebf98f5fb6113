package io.fizeau.results.metric;

import java.util.OptionalLong;

/**
 * One point of a row's percentile curve.
 *
 * @param percentile from 0 (min) to 100 (max).
 * @param latency the value of all messages in nanoseconds. From p90 on, tables print the same.
 * @param tailCount the number of samples of all forks that are ranked above it; 0 for the maximum, and empty without histograms.
 */
public record CurvePoint(double percentile, MetricValue latency, OptionalLong tailCount) {}
