package io.fizeau.results.artifact;

import java.util.Optional;

/**
 * The criterion that verifies a claim of the docs against a reference run.
 *
 * @param run the name of the reference run.
 * @param selector the claimed metric.
 * @param denominator the metric that it is divided by, paired by round; empty if the claim is about an absolute value.
 * @param unit the metric's unit, or {@code x} for a ratio.
 * @param low the lower bound, or {@code -Infinity}.
 * @param high the upper bound, or {@code Infinity}.
 */
record ClaimCriterion(
        String run,
        MetricSelector selector,
        Optional<MetricSelector> denominator,
        String unit,
        double low,
        double high) {}
