package io.fizeau.validation;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The comparison of one expectation with its measurement. Immutable.
 *
 * @param experiment the name of the self-test.
 * @param metric the name of the metric.
 * @param expected the expected value, as text.
 * @param tolerance the allowed deviation, as text; empty for a categorical result.
 * @param measured the measured value, as text; empty if there is none.
 * @param values the numeric values, or null for a categorical result.
 * @param verdict whether the measurement matches the expectation.
 * @param note additional information, such as the reason for a skip; may be empty.
 * @param explainingStalledFraction the host's stalled fraction above which noise can explain a miss; 1 if it cannot.
 */
public record SelfTestOutcome(
        String experiment,
        String metric,
        String expected,
        String tolerance,
        String measured,
        @Nullable SelfTestValues values,
        SelfTestVerdict verdict,
        String note,
        @JsonIgnore double explainingStalledFraction) {
    /**
     * The numeric values of an outcome.
     *
     * @param expected the expected value.
     * @param low the lower bound of the tolerance.
     * @param high the upper bound of the tolerance.
     * @param measured the measured value.
     * @param unit the unit of all values; may be empty.
     */
    public record SelfTestValues(double expected, double low, double high, double measured, String unit) {}

    boolean isFailed() {
        return verdict == SelfTestVerdict.FAILED;
    }

    /** Returns whether this is a miss that enough host stalls would explain. */
    boolean canBeHostNoise() {
        return isFailed() && explainingStalledFraction < StallSensitivity.NEVER;
    }

    /** Returns this outcome in the light of the stalled fraction that a {@link HostNoiseMeter} measured. */
    SelfTestOutcome givenHostStalls(final double stalledFraction) {
        if (!canBeHostNoise()) {
            return this;
        }
        return withVerdict(
                stalledFraction > explainingStalledFraction ? SelfTestVerdict.HOST_TOO_NOISY : verdict,
                String.format(
                        Locale.ROOT,
                        "without the harness, the host stalls for %.1f%% of the time",
                        100 * stalledFraction));
    }

    /** Returns a copy that also shows the value of an earlier attempt. */
    SelfTestOutcome after(final SelfTestOutcome first) {
        final String both = measured + " (first attempt: " + first.measured + ')';
        return new SelfTestOutcome(
                experiment, metric, expected, tolerance, both, values, verdict, note, explainingStalledFraction);
    }

    /** Returns a copy with the given verdict, and the reason appended to the note. */
    SelfTestOutcome withVerdict(final SelfTestVerdict newVerdict, final String reason) {
        return new SelfTestOutcome(
                experiment,
                metric,
                expected,
                tolerance,
                measured,
                values,
                newVerdict,
                note.isEmpty() ? reason : note + "; " + reason,
                explainingStalledFraction);
    }

    /**
     * Returns the outcome of a check whose result is not a number.
     *
     * @param experiment the name of the self-test.
     * @param note may be empty.
     */
    public static SelfTestOutcome categorical(
            final String experiment,
            final String metric,
            final String expected,
            final String measured,
            final boolean isAsExpected,
            final String note) {
        return new SelfTestOutcome(
                experiment,
                metric,
                expected,
                "",
                measured,
                null,
                isAsExpected ? SelfTestVerdict.OK : SelfTestVerdict.FAILED,
                note,
                StallSensitivity.NEVER);
    }

    /**
     * Returns the outcome of a self-test that cannot run on this host.
     *
     * @param experiment the name of the self-test.
     * @param reason the missing requirement.
     */
    public static SelfTestOutcome skipped(final String experiment, final String metric, final String reason) {
        return new SelfTestOutcome(
                experiment, metric, "", "", "", null, SelfTestVerdict.SKIPPED, reason, StallSensitivity.NEVER);
    }

    /**
     * Returns the outcome of a self-test that ended with an error.
     *
     * @param experiment the name of the self-test.
     * @param reason the error, in one line.
     */
    public static SelfTestOutcome failed(final String experiment, final String reason) {
        return new SelfTestOutcome(
                experiment,
                "execution",
                "a result",
                "",
                "none",
                null,
                SelfTestVerdict.FAILED,
                "failed: " + reason,
                StallSensitivity.NEVER);
    }
}
