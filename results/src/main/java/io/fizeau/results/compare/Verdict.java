package io.fizeau.results.compare;

import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.MetricDirection;

/** The result of comparing one metric of a row with its baseline, or the reason why there is none. */
public enum Verdict {
    /** Significantly worse. */
    WORSE("worse", "the confidence interval excludes 1"),
    /** Significantly better. */
    BETTER("better", "the confidence interval excludes 1"),
    /** Significantly different, but it is unknown which direction is better. */
    CHANGED("changed", "the confidence interval excludes 1"),
    /** Equivalent within the threshold. */
    EQUIVALENT("same", "the confidence interval lies within the threshold"),
    /** Neither a difference nor equivalence was shown. */
    INCONCLUSIVE("unclear", "neither a significant difference nor equivalence"),

    /** The row is invalid. */
    INVALID("invalid", "the row is invalid"),
    /** The baseline is invalid. */
    INVALID_BASELINE("invalid baseline", "the baseline is invalid"),
    /** Only the baseline has a value. */
    MISSING("missing", "only the baseline has a value"),
    /** The baseline has no value. */
    NO_BASELINE("no baseline", "the baseline has no value"),
    /** There are fewer than {@link #MIN_ROUNDS} rounds. */
    TOO_FEW_ROUNDS("too few rounds", "a verdict needs " + Verdict.MIN_ROUNDS + " rounds"),
    /** The run has not reached a scheduled test of this comparison. */
    PENDING("not tested yet", "the run has not reached a scheduled test"),
    /** Schedule lag or time slices can raise the percentile of the slower side, or it is censored on both. */
    UNCERTAIN(
            "possible bias",
            "schedule lag, time slices or saturation can determine the percentile",
            "offer a lower rate, or measure without time slices"),
    /** The merged percentiles of the sides have met different conditions on the host. */
    UNEQUAL_ROUNDS(
            "unequal rounds",
            "a tail is compared only if both rows cover the same rounds",
            "repeat the run with fixed rounds"),
    /** Host stalls determine the value of one side, and can explain the difference. */
    HOST_STALLS("host stalls", "host stalls can explain the value", "measure on idle, dedicated CPUs"),
    /** A tail percentile comes from time slices, whose boundaries need not delay both sides equally. */
    SLICED_TAIL("time slices", "time slices can raise the tails of the two sides differently", "use --no-slices"),
    /** The transports differ, and a socket buffer that the kernel capped limits the row. */
    BUFFER_CAPPED("buffer capped", "the host's limit on socket buffers determines the value"),
    /** The same holds for the baseline. */
    CAPPED_BASELINE("capped baseline", "the host's limit on socket buffers determines the baseline's value"),
    /** The transports differ, and a window that the user has not set limits the row. */
    DEFAULT_WINDOW("default window", "the transport's default window determines the value"),
    /** The same holds for the baseline. */
    BASELINE_WINDOW("baseline's window", "the baseline's default window determines its value"),
    /** The sides were not interleaved, and a side has only one run. The ratio has no interval. */
    RUN_CONFOUNDED(
            "not interleaved", "the sides ran at different times, so a change of the host may explain the difference"),
    /** There is no ratio, because a value is zero or neither side has one. */
    NO_RATIO("no ratio", "a value is zero or absent"),
    /** Neither higher nor lower values of the metric are better, or it is a maximum or a total. */
    NOT_TESTED("not tested", "the metric is descriptive, a maximum or a total");

    /** The minimum number of paired rounds, or of forks per side if they are not paired. */
    public static final int MIN_ROUNDS = 4;

    /** The minimum number of runs per side if the sides were not interleaved. */
    public static final int MIN_RUNS = 2;

    /** The significance level of a test or a family of tests, unless the run was sequential. */
    public static final double SIGNIFICANCE = 0.05;

    private final String label;
    private final String explanation;
    private final String remedy;

    Verdict(final String label, final String explanation) {
        this(label, explanation, "");
    }

    Verdict(final String label, final String explanation, final String remedy) {
        this.remedy = remedy;
        this.label = label;
        this.explanation = explanation;
    }

    /** Returns the text of a table cell. */
    public String label() {
        return label;
    }

    /** Returns a clause for a legend or a sentence, with any remedy in parentheses. */
    public String explanation() {
        return explanation + (remedy.isEmpty() ? "" : " (" + remedy + ')');
    }

    /** Returns whether the {@link #explanation} says how to get a verdict. For the others, a finding says it, or nothing helps. */
    public boolean hasRemedy() {
        return !remedy.isEmpty();
    }

    /** Returns whether this is the result of a statistical test. */
    public boolean isTested() {
        return isDifference() || this == EQUIVALENT || this == INCONCLUSIVE;
    }

    /** Returns whether this is a significant difference. */
    public boolean isDifference() {
        return this == WORSE || this == BETTER || this == CHANGED;
    }

    /** Returns the result of the test. Equivalence has priority, because a significant difference may be negligible. */
    public static Verdict of(final RatioEstimate ratio, final MetricDirection direction, final double threshold) {

        if (ratio.isWithin(threshold)) {
            return EQUIVALENT;
        }
        if (!ratio.isSignificant()) {
            return INCONCLUSIVE;
        }
        if (direction == MetricDirection.NEITHER) {
            return CHANGED;
        }
        return (ratio.ratio() < 1) == (direction == MetricDirection.LOWER) ? BETTER : WORSE;
    }
}
