package io.fizeau.results.artifact;

import java.util.Optional;

/**
 * The criterion that verifies a claim of the docs against a reference run.
 *
 * @param runName the name of the reference run.
 * @param selector the claimed metric.
 * @param denominator the metric by which the claimed metric is divided, paired by round; empty if the claim is about an
 *     absolute value.
 * @param unit the metric's unit, or {@code x} for a ratio.
 * @param lowerBound the lower bound, or {@code -Infinity}.
 * @param upperBound the upper bound, or {@code Infinity}.
 */
record ClaimCriterion(
        String runName,
        MetricSelector selector,
        Optional<MetricSelector> denominator,
        String unit,
        double lowerBound,
        double upperBound) {}
