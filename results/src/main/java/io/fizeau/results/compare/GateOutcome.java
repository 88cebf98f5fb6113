package io.fizeau.results.compare;

import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;

/** The outcome of a {@link RegressionGate}, or of one of its comparisons. */
public enum GateOutcome {
    /** The confidence intervals exclude a regression beyond the threshold. */
    PASSED,
    /** A metric is significantly worse, by more than its equivalence margin; or a fork of the candidate failed. */
    REGRESSED,
    /** A regression was neither shown nor excluded. */
    UNDECIDED;

    /** Returns the outcome of a tested ratio, whose confidence interval must exclude a regression beyond the threshold. */
    static GateOutcome of(
            final RatioEstimate ratio, final Verdict verdict, final Metric metric, final double threshold) {
        final boolean isLowerBetter = metric.better() == MetricDirection.LOWER;
        if (verdict == Verdict.WORSE && (isLowerBetter ? ratio.ratio() : 1 / ratio.ratio()) > 1 + metric.threshold()) {
            return REGRESSED;
        }
        return (isLowerBetter ? ratio.high() : 1 / ratio.low()) <= 1 + threshold ? PASSED : UNDECIDED;
    }
}
