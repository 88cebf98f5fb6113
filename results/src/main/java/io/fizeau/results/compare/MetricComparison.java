package io.fizeau.results.compare;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.stats.RankComparison;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * One metric of a row compared with its baseline. Immutable.
 *
 * @param baseline the baseline's row; the same key as {@code row} if two runs are compared.
 * @param metric the metric, with the threshold that was applied.
 * @param checks the options of the user.
 * @param ratio the estimate of {@code value} divided by {@code baselineValue}.
 * @param holmPValue the p-value after Holm's correction; NaN if there was no test.
 * @param familySize the number of comparisons that were corrected together; 1 if there was no test.
 * @param significance the significance level of the family.
 * @param alpha the significance level that this comparison had in Holm's procedure.
 * @param notes the reasons why a side is invalid, and warnings about missing or uncertain forks.
 */
public record MetricComparison(
        RowKey baseline,
        RowKey row,
        Metric metric,
        RunChecks checks,
        MetricValue baselineValue,
        MetricValue value,
        ComparisonDesign design,
        ComparisonSamples samples,
        RatioEstimate ratio,
        double holmPValue,
        int familySize,
        double significance,
        double alpha,
        Verdict verdict,
        List<String> notes) {
    /** More than slices raised any percentile in {@code docs/methodology/time-slices.md}. */
    private static final double MAX_SLICE_BIAS = 2;

    /** What a shared host can exclude within minutes; see {@code docs/decisions/0038-the-gate-fails-closed.md}. */
    private static final double DEFAULT_GATE_THRESHOLD = 0.10;

    MetricComparison withTest(
            final int testFamilySize, final double testAlpha, final double adjustedP, final Verdict testVerdict) {
        final boolean ranksDiffer =
                testVerdict == Verdict.INCONCLUSIVE && samples.ranks().pValue() < significance / testFamilySize;
        final Stream<String> rankNote = ranksDiffer
                ? Stream.of(String.format(
                        Locale.ROOT,
                        "the ranks differ (p %.3f), but the means do not: outliers may hide a difference",
                        samples.ranks().pValue()))
                : Stream.empty();
        return new MetricComparison(
                baseline,
                row,
                metric,
                checks,
                baselineValue,
                value,
                design,
                samples,
                ratio,
                adjustedP,
                testFamilySize,
                significance,
                testAlpha,
                testVerdict,
                Stream.concat(notes.stream(), rankNote).toList());
    }

    /**
     * Returns the rank test, which is reported with the t test but does not affect the verdict. It is NaN without a
     * ratio.
     */
    public RankComparison ranks() {
        return Double.isNaN(reportedRatio()) ? new RankComparison(Double.NaN, Double.NaN) : samples.ranks();
    }

    /** Returns the ratio to report. It is NaN if a side is invalid. */
    public double reportedRatio() {
        final double valueRatio = value.value() / baselineValue.value();
        return verdict == Verdict.INVALID
                        || verdict == Verdict.INVALID_BASELINE
                        || verdict == Verdict.NO_RATIO
                        || !Double.isFinite(valueRatio)
                ? Double.NaN
                : valueRatio;
    }

    /** Returns the ratio with three significant digits, or four if its interval is narrower than they can show. */
    public String ratioText() {
        return hasInterval() && ratio.halfWidth() < 0.05 && reportedRatio() >= 1 && reportedRatio() < 10
                ? String.format(Locale.ROOT, "%.3f", reportedRatio())
                : NumberFormats.significant(reportedRatio());
    }

    /**
     * Returns the interval to show, which always agrees with the verdict. That of a difference, or of its absence, is widened
     * by Holm's correction. Equivalence needs no correction, and {@link #ratio()} has its interval.
     */
    public RatioEstimate interval() {
        return verdict == Verdict.EQUIVALENT || familySize == 1 ? ratio : ratio.withConfidence(confidence());
    }

    private double confidence() {
        return 1 - (verdict == Verdict.EQUIVALENT ? significance : alpha);
    }

    /** Returns the heading of a column of intervals, such as {@code 95% CI}. */
    public String intervalHeading() {
        return intervalHeading(significance);
    }

    static String intervalHeading(final double significance) {
        return Math.round(100 * (1 - significance)) + "% CI";
    }

    /** Returns the verdict with the change and its interval, such as {@code 7% slower (2-13%)}. */
    public String outcomeText() {
        return OutcomeText.of(this);
    }

    /** Returns the ratio in words, such as {@code 7% slower} or {@code 37x faster}. The ratio must be positive. */
    public String changeInWords() {
        return OutcomeText.change(metric, reportedRatio());
    }

    /** Returns the verdict in a word or two: faster, slower, same, unclear, or why there was no test. */
    public String verdictText() {
        return verdict.isDifference() ? OutcomeText.word(metric, verdict == Verdict.BETTER) : verdict.label();
    }

    /** Returns how a terminal highlights the outcome. */
    public Highlight highlight() {
        return switch (verdict) {
            case BETTER -> Highlight.GOOD;
            case WORSE, INVALID -> Highlight.BAD;
            case EQUIVALENT, NOT_TESTED -> Highlight.NONE;
            default -> Highlight.UNCLEAR;
        };
    }

    /** Returns the confidence interval, such as {@code 0.712-1.119}, or an empty string if there is none. */
    public String intervalText() {
        return hasInterval()
                ? NumberFormats.interval(interval().low(), interval().high(), ratio.ratio())
                : "";
    }

    /** Returns the metric, both values and the change, such as {@code p50 2.00 us vs. 1.00 us, 2.0x slower}. */
    public String valuesText() {
        return metric.label() + ' ' + value.text() + " vs. " + baselineValue.text()
                + (reportedRatio() > 0 ? ", " + changeInWords() : "");
    }

    /** Returns the minimum detectable effect as a fraction, or NaN without an interval. */
    public double detectableEffect() {
        return hasInterval()
                ? ratio.detectableEffect((int) Math.round(familySize * Verdict.SIGNIFICANCE / significance))
                : Double.NaN;
    }

    /** Returns the logarithm of the ratio, signed so that a regression is positive; 0 without a ratio. */
    public double logRegression() {
        final double logRatio = reportedRatio() > 0 ? Math.log(reportedRatio()) : 0;
        return metric.better() == MetricDirection.HIGHER ? -logRatio : logRatio;
    }

    /** Returns whether the regression gate passes only if this comparison does. Any comparison can fail the gate. */
    public boolean isRequired() {
        return metric.kind() == MetricKind.CENTRAL || checks.metrics().contains(metric.id());
    }

    /** Returns the regression that the confidence interval must exclude for the gate to pass, as a fraction. */
    public double gateThreshold() {
        return checks.threshold() > 0 ? checks.threshold() : Math.max(DEFAULT_GATE_THRESHOLD, metric.threshold());
    }

    /** Returns what this comparison shows to the regression gate. */
    public GateOutcome gateOutcome() {
        if (verdict == Verdict.NO_BASELINE) {
            return GateOutcome.PASSED; // a new row cannot have regressed
        }
        if (isWorseWithoutVerdict()) {
            return GateOutcome.REGRESSED;
        }
        final GateOutcome outcome =
                verdict.isTested() ? GateOutcome.of(ratio, verdict, metric, gateThreshold()) : GateOutcome.UNDECIDED;
        return outcome == GateOutcome.PASSED && value.isLowerBound() ? GateOutcome.UNDECIDED : outcome;
    }

    /** Returns whether a percentile has no verdict, but is worse by more than the reason for that can explain. */
    private boolean isWorseWithoutVerdict() {
        final double limit = switch (verdict) {
            // Few messages make a percentile noisy, but the interval over the forks includes that noise.
            case UNCERTAIN -> 1 + gateThreshold();
            case SLICED_TAIL ->
                ratio.pairs() < Verdict.MIN_ROUNDS ? Double.POSITIVE_INFINITY : MAX_SLICE_BIAS * (1 + gateThreshold());
            default -> Double.POSITIVE_INFINITY;
        };
        return metric.better() == MetricDirection.LOWER && ratio.low() > limit;
    }

    /** Returns the CSV columns for the ratio, the test and the verdict. */
    public Fields columns() {
        final RatioEstimate reportedEstimate = hasInterval() ? interval() : RatioEstimate.NONE;
        return new Fields()
                .with("ratio", reportedRatio())
                .with("ratio_low", reportedEstimate.low())
                .with("ratio_high", reportedEstimate.high())
                .with("confidence", hasInterval() ? confidence() : Double.NaN)
                .with("pairs", ratio.pairs())
                .with("p", verdict == Verdict.RUN_CONFOUNDED ? Double.NaN : reportedEstimate.pValue())
                .with("p_holm", holmPValue)
                .with("threshold", metric.threshold())
                .with("detectable", detectableEffect())
                .with("verdict", verdict.name());
    }

    private boolean hasInterval() {
        return !Double.isNaN(reportedRatio()) && !Double.isNaN(ratio.low());
    }
}
