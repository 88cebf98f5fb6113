package io.fizeau.results.compare;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Figures;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.stats.RankComparison;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Direction;
import io.fizeau.results.suite.Metric;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One metric of a row compared with its baseline. Immutable.
 *
 * @param baseline the baseline's row; the same key as {@code row} if two runs are compared.
 * @param metric carries the threshold that was applied.
 * @param ratio its point estimate is {@code value} divided by {@code baselineValue}.
 * @param holmP the p-value after Holm's correction; NaN if there was no test.
 * @param family the number of comparisons that were corrected together; 1 if there was no test.
 * @param notes why a side is invalid, and which forks are absent or uncertain.
 */
public record Comparison(
        RowKey baseline,
        RowKey row,
        Metric metric,
        MetricValue baselineValue,
        MetricValue value,
        Design design,
        Samples samples,
        RatioEstimate ratio,
        double holmP,
        int family,
        Verdict verdict,
        List<String> notes) {
    /** From this factor on, a multiple is easier to read than a percentage. */
    private static final double MIN_FACTOR = 2;

    /**
     * The values that were tested: one per fork or per session.
     *
     * @param isPaired whether equal indexes belong to the same round. A round without a value is then NaN.
     */
    public record Samples(boolean isPaired, List<Double> baseline, List<Double> candidate) {
        /** Returns the estimate of the ratio. */
        public RatioEstimate ratio() {
            return isPaired
                    ? RatioEstimate.paired(array(baseline), array(candidate))
                    : RatioEstimate.unpaired(array(baseline), array(candidate));
        }

        RankComparison ranks() {
            return isPaired
                    ? RankComparison.paired(array(baseline), array(candidate))
                    : RankComparison.unpaired(array(baseline), array(candidate));
        }

        static double[] array(final List<Double> values) {
            return values.stream().mapToDouble(Double::doubleValue).toArray();
        }
    }

    Comparison withTest(final int familySize, final double adjustedP, final Verdict result) {
        final boolean ranksDiffer =
                result == Verdict.INCONCLUSIVE && samples.ranks().pValue() < design.significance() / familySize;
        final Stream<String> more = ranksDiffer
                ? Stream.of(String.format(
                        Locale.ROOT,
                        "the ranks differ (p %.3f), but the means do not: outliers may hide a difference",
                        samples.ranks().pValue()))
                : Stream.empty();
        return new Comparison(
                baseline,
                row,
                metric,
                baselineValue,
                value,
                design,
                samples,
                ratio,
                adjustedP,
                familySize,
                result,
                Stream.concat(notes.stream(), more).toList());
    }

    /** Returns the rank test, which is reported next to the t test and decides nothing. It is NaN without a ratio. */
    public RankComparison ranks() {
        return Double.isNaN(quotient()) ? new RankComparison(Double.NaN, Double.NaN) : samples.ranks();
    }

    /** Returns the ratio to report. It is NaN if a side is invalid. */
    public double quotient() {
        final double quotient = value.value() / baselineValue.value();
        return verdict == Verdict.INVALID
                        || verdict == Verdict.INVALID_BASELINE
                        || verdict == Verdict.NO_RATIO
                        || !Double.isFinite(quotient)
                ? Double.NaN
                : quotient;
    }

    /** Returns the ratio with three significant digits, or four if its interval is narrower than they can show. */
    public String ratioText() {
        return hasInterval() && ratio.halfWidth() < 0.05 && quotient() >= 1 && quotient() < 10
                ? String.format(Locale.ROOT, "%.3f", quotient())
                : Figures.significant(quotient());
    }

    /** Returns the confidence interval, such as {@code 0.712-1.119}, or an empty string if there is none. */
    public String intervalText() {
        return hasInterval() ? Figures.interval(ratio.low(), ratio.high(), ratio.ratio()) : "";
    }

    /** Returns the ratio in words, such as {@code 23.1 times lower} or {@code 12 % higher}. */
    public String changeText() {
        final double quotient = quotient();
        final double factor = Math.max(quotient, 1 / quotient);
        return (factor >= MIN_FACTOR ? Figures.significant(factor) + " times" : Figures.percent(Math.abs(quotient - 1)))
                + (quotient < 1 ? " lower" : " higher");
    }

    /** Returns the metric, both values and the change, such as {@code p50 2.00 us vs. 1.00 us, 2.00 times higher}. */
    public String valuesText() {
        return metric.label() + ' ' + value.text() + " vs. " + baselineValue.text()
                + (quotient() > 0 ? ", " + changeText() : "");
    }

    /** Returns the minimum detectable effect as a fraction, or NaN without an interval. */
    public double detectableEffect() {
        return hasInterval()
                ? ratio.detectableEffect((int) Math.round(family * Verdict.SIGNIFICANCE / design.significance()))
                : Double.NaN;
    }

    /** Returns the logarithm of the ratio, with the sign that makes worse positive; 0 without a ratio. */
    public double worseBy() {
        final double log = quotient() > 0 ? Math.log(quotient()) : 0;
        return metric.better() == Direction.MORE ? -log : log;
    }

    /** Returns the CSV columns for the ratio, the test and the verdict. */
    public Fields columns() {
        final RatioEstimate shown = hasInterval() ? ratio : RatioEstimate.NONE;
        return new Fields()
                .with("ratio", quotient())
                .with("ratio_low", shown.low())
                .with("ratio_high", shown.high())
                .with("confidence", hasInterval() ? design.confidence() : Double.NaN)
                .with("pairs", ratio.pairs())
                .with("p", verdict == Verdict.SESSION_CONFOUNDED ? Double.NaN : shown.pValue())
                .with("p_holm", holmP)
                .with("threshold", metric.threshold())
                .with("detectable", detectableEffect())
                .with("verdict", verdict.name());
    }

    private boolean hasInterval() {
        return !Double.isNaN(quotient()) && !Double.isNaN(ratio.low());
    }
}
