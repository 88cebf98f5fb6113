package io.fizeau.results.compare;

import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.Uncertainty;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.stats.DetectableEffect;
import io.fizeau.results.stats.RankComparison;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import io.fizeau.results.suite.Metrics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One metric of a row compared with its baseline. Immutable.
 *
 * @param baseline the baseline's row; the same key as {@code row} if two runs are compared.
 * @param metric the metric, with the threshold that was applied.
 * @param checks the options of the user.
 * @param ratio the estimate of {@code value} divided by {@code baselineValue}. Tables, charts and the verdict
 *     use its interval, and the gate fails by it.
 * @param alpha 1 minus the confidence level of that interval.
 * @param bounds the bounds by which the gate passes. They lie within that interval, unless one state of the host widens them.
 * @param hasEarlierVerdict whether {@code ratio}, {@code bounds} and {@code verdict} come from fewer rounds than the values.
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
        double alpha,
        OneSidedBounds bounds,
        Verdict verdict,
        boolean hasEarlierVerdict,
        Steadiness steadiness,
        List<String> notes) {
    /** More than slices raised any percentile in {@code docs/accuracy.md}. */
    private static final double MAX_SLICE_BIAS = 2;

    /** A few requests can cross the closes of a healthy server. A larger excess must be shown to be chance. */
    private static final double NOTABLE_UNANSWERED_SHARE = 0.001;

    /**
     * Returns the comparison with its final interval and verdict.
     *
     * @param looksForChanges whether a large difference of an uncertain percentile gets a verdict.
     */
    MetricComparison tested(
            final RatioEstimate interval,
            final double testAlpha,
            final OneSidedBounds testBounds,
            final boolean looksForChanges) {
        final Verdict testVerdict =
                verdict.isTested() || (looksForChanges && exceedsUncertainty(interval)) ? verdictOf(interval) : verdict;
        final boolean ranksDiffer = testVerdict == Verdict.INCONCLUSIVE
                && !value.isMerged()
                && interval.pValue() >= testAlpha
                && samples.ranks().pValue() < testAlpha;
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
                interval,
                testAlpha,
                testBounds,
                testVerdict,
                false,
                steadiness,
                Stream.concat(notes.stream(), rankNote).toList());
    }

    /** Returns these values with the result of the last scheduled test. A reason why no test is possible remains. */
    MetricComparison withVerdictOf(final Optional<MetricComparison> lastTest) {
        if (!verdict.isTested() && verdict != Verdict.TOO_FEW_ROUNDS) {
            return this;
        }
        final Optional<MetricComparison> test = lastTest.filter(earlier -> earlier.verdict.isTested());
        final MetricComparison source = test.orElse(this);
        return new MetricComparison(
                baseline,
                row,
                metric,
                checks,
                baselineValue,
                value,
                design,
                samples,
                source.ratio,
                source.alpha,
                source.bounds,
                test.isPresent() ? source.verdict : Verdict.PENDING,
                source.ratio.pairs() != ratio.pairs()
                        || source.samples.baseline().size()
                                != samples.baseline().size(),
                steadiness,
                notes);
    }

    private Verdict verdictOf(final RatioEstimate interval) {
        final Verdict result = Verdict.of(interval, metric.better(), metric.threshold());
        final boolean isUnproven = result == Verdict.EQUIVALENT
                ? Stream.of(value, baselineValue).anyMatch(side -> side.isUncertain() || side.isLowerBound())
                : (interval.ratio() < 1 ? value : baselineValue).isLowerBound();
        return isUnproven ? Verdict.INCONCLUSIVE : result;
    }

    /** Returns whether a percentile does not qualify for a test, but is worse by more than the reason for that can explain. */
    private boolean exceedsUncertainty(final RatioEstimate interval) {
        final double factor = interval.low() / (1 + checks.gateThreshold());
        return switch (verdict) {
            // A slow send also delays the next ones, so schedule lag does not excuse a regression.
            case UNCERTAIN -> factor > 1 && !baselineValue.isLowerBound();
            case SLICED_TAIL -> factor > MAX_SLICE_BIAS && interval.pairs() >= Verdict.MIN_ROUNDS;
            default -> false;
        };
    }

    /**
     * Returns the rank test, which is reported with the t test but does not affect the verdict. It is NaN without a
     * ratio, and for independent samples without an interval.
     */
    public RankComparison ranks() {
        return Double.isNaN(reportedRatio()) || (!samples.isPaired() && Double.isNaN(ratio.low()))
                ? new RankComparison(Double.NaN, Double.NaN)
                : samples.ranks();
    }

    /** Returns the ratio to report. It is NaN if a side is invalid, or limited by a capped buffer or a default window. */
    public double reportedRatio() {
        final double valueRatio = value.value() / baselineValue.value();
        return verdict == Verdict.INVALID
                        || verdict == Verdict.INVALID_BASELINE
                        || verdict == Verdict.BUFFER_CAPPED
                        || verdict == Verdict.CAPPED_BASELINE
                        || verdict == Verdict.DEFAULT_WINDOW
                        || verdict == Verdict.BASELINE_WINDOW
                        || verdict == Verdict.NO_RATIO
                        || !Double.isFinite(valueRatio)
                ? Double.NaN
                : hasUnpairedRounds() ? ratio.ratio() : valueRatio;
    }

    /** In a stored run, a row may have stopped before its baseline. Only the rounds of both say how they compare. */
    private boolean hasUnpairedRounds() {
        return design == ComparisonDesign.SEQUENTIAL
                && !value.isMerged()
                && Double.isFinite(ratio.ratio())
                && value.forks().count() != baselineValue.forks().count();
    }

    /** Returns the ratio with three significant digits, or four if its interval is narrower than they can show. */
    public String ratioText() {
        return hasInterval() && ratio.halfWidth() < 0.05 && reportedRatio() >= 1 && reportedRatio() < 10
                ? String.format(Locale.ROOT, "%.3f", reportedRatio())
                : NumberFormats.significant(reportedRatio());
    }

    /** Returns the heading of a column of intervals, such as {@code 95% CI}. */
    public String intervalHeading() {
        return OutcomeText.level(alpha) + " CI";
    }

    /** Returns the worst change that the one-sided bound allows, such as {@code 4% slower}; empty without a test. */
    public String boundText() {
        return verdict.isTested() && !isUnansweredShare() ? OutcomeText.change(metric, worstBound()) : "";
    }

    /** Returns whether that bound lies beyond the interval, because it is that of one state of the host. */
    boolean isBoundOfOneState() {
        return worstBound() > ratio.high() || worstBound() < ratio.low();
    }

    private double worstBound() {
        return switch (metric.better()) {
            case LOWER -> bounds.high();
            case HIGHER -> bounds.low();
            case NEITHER ->
                OutcomeText.size(bounds.low()) > OutcomeText.size(bounds.high()) ? bounds.low() : bounds.high();
        };
    }

    /**
     * Returns the number of rounds with which the gate would probably pass. It takes the spread and a slowdown as estimated, but
     * does not count on a gain. Empty if that exceeds a sequential run's maximum, or cannot be estimated.
     */
    OptionalInt roundsToPass() {
        if (!samples.isPaired() || value.isMerged()) {
            return OptionalInt.empty();
        }
        final double assumed = logRegression() > 0 || hasUnknownDirection() ? ratio.ratio() : 1;
        final double spread = ratio.standardError() * Math.sqrt(ratio.pairs());
        final double lookAlpha =
                design == ComparisonDesign.SEQUENTIAL ? ComparisonEngine.MIN_BOUND_ALPHA : bounds.alpha();
        return IntStream.rangeClosed(ratio.pairs() + 1, SequentialStoppingRule.MAX_GATE_ROUNDS)
                .filter(rounds -> {
                    final double factor =
                            1 + DetectableEffect.oneSided(spread / Math.sqrt(rounds), rounds - 1, lookAlpha);
                    return !isBeyondThreshold(assumed * factor) && !isBeyondThreshold(assumed / factor);
                })
                .findFirst();
    }

    /** Returns the verdict with the change and its interval, such as {@code 7% slower (2-13%)}. */
    public String outcomeText() {
        return OutcomeText.of(this);
    }

    /** Returns the ratio in words, such as {@code 7% slower} or {@code 37x faster}. The ratio must be positive. */
    public String changeInWords() {
        return isUnansweredShare() ? value.text() : OutcomeText.change(metric, reportedRatio());
    }

    /** Returns the range from this ratio to another of the same metric, such as {@code 2.1x to 2.3x slower}. Both must be positive. */
    public String changeRangeInWords(final MetricComparison other) {
        return OutcomeText.changeRange(metric, reportedRatio(), other.reportedRatio());
    }

    /** Returns the verdict in a word or two: faster, slower, same, unclear, or why there was no test. */
    public String verdictText() {
        return verdict.isDifference() ? OutcomeText.word(metric, ratio.ratio()) : verdict.label();
    }

    /** Returns a clause that explains the verdict. A possible bias is named. */
    public String explanation() {
        return Stream.of(value, baselineValue)
                .map(MetricValue::uncertainty)
                .filter(uncertainty -> verdict == Verdict.UNCERTAIN && uncertainty.isBias())
                .map(Uncertainty::explanation)
                .findFirst()
                .orElse(verdict.explanation());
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
        return hasInterval() ? NumberFormats.interval(ratio.low(), ratio.high(), ratio.ratio()) : "";
    }

    /** Returns the metric, both values and the change, such as {@code p50 2.00 us vs. 1.00 us, 2.0x slower}. */
    public String valuesText() {
        return metric.label() + ' ' + value.text() + " vs. " + baselineValue.text()
                + (reportedRatio() > 0 && !isUnansweredShare() ? ", " + changeInWords() : "");
    }

    /** Returns the minimum detectable effect as a fraction, or NaN without an interval. */
    public double detectableEffect() {
        return hasInterval() ? ratio.detectableEffect((int) Math.round(Verdict.SIGNIFICANCE / alpha)) : Double.NaN;
    }

    /** Returns the logarithm of the ratio, signed so that a regression is positive; 0 without a ratio. */
    public double logRegression() {
        final double logRatio = reportedRatio() > 0 ? Math.log(reportedRatio()) : 0;
        return metric.better() == MetricDirection.HIGHER ? -logRatio : logRatio;
    }

    /** Returns whether the regression gate passes only if this comparison does. Any comparison can fail the gate. */
    public boolean isRequired() {
        return metric.kind() == MetricKind.CENTRAL
                || checks.selectedMetrics().contains(metric.id())
                || (isUnansweredShare() && value.value() - baselineValue.value() >= NOTABLE_UNANSWERED_SHARE)
                || (metric.kind() == MetricKind.COUNTER && !hasUnknownDirection());
    }

    /** Returns whether this is an auxiliary counter of which the user has not said whether lower or higher is better. */
    boolean hasUnknownDirection() {
        return metric.kind() == MetricKind.COUNTER && metric.better() == MetricDirection.NEITHER;
    }

    /** Returns whether the estimate is worse by more than the gate's threshold, or may be if the direction is unknown. */
    boolean looksBeyondThreshold() {
        return isBeyondThreshold(ratio.ratio());
    }

    /** Returns whether the same holds for the whole interval. */
    boolean isWhollyBeyondThreshold() {
        return verdict.isDifference() && isBeyondThreshold(ratio.low()) && isBeyondThreshold(ratio.high());
    }

    private boolean isBeyondThreshold(final double someRatio) {
        return metric.better() != (someRatio < 1 ? MetricDirection.LOWER : MetricDirection.HIGHER)
                && OutcomeText.size(someRatio) > checks.gateThreshold();
    }

    /** Returns what this comparison shows to the regression gate. */
    public GateOutcome gateOutcome() {

        // A counter that counted nothing has no time per operation.
        if (verdict == Verdict.NO_BASELINE && metric.kind() != MetricKind.COUNTER) {
            return GateOutcome.PASSED; // a new row cannot have regressed
        }
        if (verdict == Verdict.WORSE && isWhollyBeyondThreshold()) {
            return GateOutcome.REGRESSED;
        }
        return verdict.isTested()
                        && !value.isLowerBound()
                        && (verdict == Verdict.BETTER || !(value.isUncertain() || baselineValue.isUncertain()))
                        && !lacksSteadyState()
                        && !isBeyondThreshold(bounds.low())
                        && !isBeyondThreshold(bounds.high())
                ? GateOutcome.PASSED
                : GateOutcome.UNDECIDED;
    }

    /** Returns whether the candidate keeps getting slower, or is slower by a factor that may still change. */
    boolean lacksSteadyState() {
        return leaks() || (verdict == Verdict.WORSE && steadiness.isUnsettled());
    }

    /** Returns whether the candidate keeps getting slower within its forks. */
    boolean leaks() {
        return steadiness.isSlowdownShown(looksSlower());
    }

    /** Returns whether more rounds may show that. */
    boolean mayLeak() {
        return steadiness.isSlowdownSuspected(looksSlower());
    }

    private boolean looksSlower() {
        return logRegression() > 0 && ratio.pValue() < Verdict.SIGNIFICANCE;
    }

    /** Returns the CSV columns for the ratio, the test and the verdict. */
    public Fields columns() {
        final RatioEstimate reportedEstimate = reportedEstimate();
        return new Fields()
                .with("ratio", reportedRatio())
                .with("ratio_low", reportedEstimate.low())
                .with("ratio_high", reportedEstimate.high())
                .with("confidence", hasInterval() ? 1 - alpha : Double.NaN)
                .with("pairs", ratio.pairs())
                .with("p", reportedEstimate.pValue())
                .with("threshold", metric.threshold())
                .with("detectable", detectableEffect())
                .with("verdict", verdict.name());
    }

    /** Returns the estimate whose interval is reported, or {@link RatioEstimate#NONE}. */
    public RatioEstimate reportedEstimate() {
        return hasInterval() ? ratio : RatioEstimate.NONE;
    }

    private boolean hasInterval() {
        return verdict != Verdict.PENDING
                && !hasEarlierVerdict
                && !Double.isNaN(reportedRatio())
                && !Double.isNaN(ratio.low());
    }

    /** That share is often 0 in a round, so its ratio depends on its floor, and serves only the test. */
    boolean isUnansweredShare() {
        return metric.id().equals(Metrics.UNANSWERED.id());
    }
}
