package io.fizeau.results.compare;

import io.fizeau.results.stats.RankComparison;
import io.fizeau.results.stats.RatioEstimate;
import java.util.List;

/**
 * The values that a comparison tests: one per fork or per run.
 *
 * @param isPaired whether equal indexes belong to the same round. A round without a value is then NaN.
 */
public record ComparisonSamples(boolean isPaired, List<Double> baseline, List<Double> candidate) {
    /** Returns the estimate of the ratio. */
    public RatioEstimate ratio() {
        return isPaired
                ? RatioEstimate.paired(toArray(baseline), toArray(candidate))
                : RatioEstimate.unpaired(toArray(baseline), toArray(candidate));
    }

    RankComparison ranks() {
        return isPaired
                ? RankComparison.paired(toArray(baseline), toArray(candidate))
                : RankComparison.unpaired(toArray(baseline), toArray(candidate));
    }

    static double[] toArray(final List<Double> values) {
        return values.stream().mapToDouble(Double::doubleValue).toArray();
    }
}
