package io.fizeau.results.grid;

import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;

/**
 * The change of a metric from one value of a factor to another. Immutable.
 *
 * @param condition the setting of another factor to which it is limited, such as {@code idle=spin}; empty for the mean over all.
 * @param ratio the metric at {@code value} divided by that at {@code reference}.
 * @param alpha 1 minus the confidence level of that ratio's interval.
 */
public record Contrast(
        Metric metric,
        String factor,
        String reference,
        String value,
        String condition,
        RatioEstimate ratio,
        double alpha) {
    /** Returns how the value compares with the reference. */
    public Verdict verdict() {
        return Double.isNaN(ratio.low())
                ? Verdict.TOO_FEW_ROUNDS
                : Verdict.of(ratio, metric.better(), metric.threshold());
    }

    /** Returns the logarithm of the ratio, positive if the value is worse. */
    public double loss() {
        return (metric.better() == MetricDirection.HIGHER ? -1 : 1) * Math.log(ratio.ratio());
    }

    /** Returns the verdict in words, with the interval. */
    public String outcome() {
        return switch (verdict()) {
            case EQUIVALENT -> OutcomeText.equivalence(metric);
            case INCONCLUSIVE ->
                OutcomeText.bound(ratio)
                        .orElseGet(() -> "unclear (at most "
                                + OutcomeText.change(
                                        metric, metric.better() == MetricDirection.HIGHER ? ratio.low() : ratio.high())
                                + ')');
            case TOO_FEW_ROUNDS -> OutcomeText.change(metric, ratio.ratio()) + " (no interval)";
            default -> OutcomeText.difference(metric, ratio);
        };
    }
}
