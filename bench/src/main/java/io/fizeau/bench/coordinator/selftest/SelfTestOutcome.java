package io.fizeau.bench.coordinator.selftest;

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
 */
public record SelfTestOutcome(
        String experiment,
        String metric,
        String expected,
        String tolerance,
        String measured,
        @Nullable SelfTestValues values,
        SelfTestVerdict verdict,
        String note) {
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

    /**
     * Returns a copy marked as undetermined: host noise may explain the result, so it allows no conclusion about the
     * harness.
     */
    SelfTestOutcome asUndetermined(final String reason) {
        return new SelfTestOutcome(
                experiment,
                metric,
                expected,
                tolerance,
                measured,
                values,
                SelfTestVerdict.UNDETERMINED,
                note.isEmpty() ? reason : note + "; " + reason);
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
                note);
    }

    /**
     * Returns the outcome of a self-test that cannot run on this host.
     *
     * @param experiment the name of the self-test.
     * @param reason the missing requirement.
     */
    public static SelfTestOutcome skipped(final String experiment, final String metric, final String reason) {
        return new SelfTestOutcome(experiment, metric, "", "", "", null, SelfTestVerdict.SKIPPED, reason);
    }

    /**
     * Returns the outcome of a self-test that ended with an error.
     *
     * @param experiment the name of the self-test.
     * @param reason the error, in one line.
     */
    public static SelfTestOutcome failed(final String experiment, final String reason) {
        return new SelfTestOutcome(
                experiment, "execution", "a result", "", "none", null, SelfTestVerdict.FAILED, "failed: " + reason);
    }
}
