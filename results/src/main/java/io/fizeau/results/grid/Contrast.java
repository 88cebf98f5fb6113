package io.fizeau.results.grid;

import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import java.util.List;

/**
 * The change of a metric from one value of a factor to another. Immutable.
 *
 * @param setting the values of all factors at which it holds, with an empty one for that factor; empty for all settings.
 * @param ratio the metric at the value divided by that at the reference.
 * @param alpha 1 minus the confidence level of that ratio's interval.
 */
public record Contrast(Metric metric, List<String> setting, RatioEstimate ratio, double alpha) {
    /** Returns how the value compares with the reference. A difference exceeds both the margin and the noise. */
    public Verdict verdict() {
        final Verdict verdict = Verdict.of(ratio, metric.better(), metric.threshold());
        return verdict.isDifference() && isNear(1) ? Verdict.INCONCLUSIVE : verdict;
    }

    /** Returns whether the ratio is within the metric's margin of another one. */
    boolean isNear(final double other) {
        return Math.abs(Math.log(ratio.ratio() / other)) <= Math.log1p(metric.threshold());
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
                OutcomeText.bound(ratio).orElseGet(() -> "unclear: " + OutcomeText.change(metric, ratio.ratio()));
            default -> OutcomeText.difference(metric, ratio);
        };
    }
}
