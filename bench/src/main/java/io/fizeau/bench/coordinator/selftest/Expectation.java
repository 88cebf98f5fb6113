package io.fizeau.bench.coordinator.selftest;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * An expected value with a tolerance. Immutable.
 *
 * @param expected the value or range, as text.
 * @param value the value, or the midpoint of the range.
 * @param low the lower bound of the tolerance.
 * @param high the upper bound of the tolerance.
 * @param unit the unit of all values; may be empty.
 * @param tolerance the tolerance, as text.
 */
record Expectation(String expected, double value, double low, double high, String unit, String tolerance) {
    private static final MathContext DISPLAY_PRECISION = new MathContext(4);
    private static final double HUNDRED = 100.0;

    /**
     * Returns an expectation with an absolute tolerance.
     *
     * @param unit the unit of both values; may be empty.
     */
    static Expectation within(final double value, final double plusMinus, final String unit) {
        return new Expectation(
                format(value, unit), value, value - plusMinus, value + plusMinus, unit, "+-" + format(plusMinus, unit));
    }

    /**
     * Returns an expectation with a relative tolerance.
     *
     * @param value a positive value.
     * @param unit may be empty.
     */
    static Expectation withinPercent(final double value, final double percent, final String unit) {
        final double amount = value * percent / HUNDRED;
        return new Expectation(
                format(value, unit), value, value - amount, value + amount, unit, "+-" + format(percent, "%"));
    }

    /**
     * Returns the expectation of a range, with a relative tolerance at both bounds.
     *
     * @param min the positive lower bound.
     * @param unit may be empty.
     */
    static Expectation betweenWithPercent(final double min, final double max, final double percent, final String unit) {
        return new Expectation(
                format(min, "") + " to " + format(max, unit),
                (min + max) / 2,
                min * (1 - percent / HUNDRED),
                max * (1 + percent / HUNDRED),
                unit,
                "+-" + format(percent, "%"));
    }

    /**
     * Compares a measurement with this expectation. NaN is never within the tolerance.
     *
     * @param experiment the name of the self-test.
     * @param measured the measurement, in this expectation's unit.
     * @param note may be empty.
     */
    SelfTestOutcome evaluate(final String experiment, final String metric, final double measured, final String note) {
        final boolean isWithin = measured >= low && measured <= high;
        return new SelfTestOutcome(
                experiment,
                metric,
                expected,
                tolerance,
                format(measured, unit),
                new SelfTestOutcome.SelfTestValues(value, low, high, measured, unit),
                isWithin ? SelfTestVerdict.OK : SelfTestVerdict.FAILED,
                note);
    }

    /**
     * Formats a value with four significant digits.
     *
     * @param unit the suffix; may be empty.
     */
    static String format(final double value, final String unit) {
        final String number = Double.isFinite(value)
                ? plain(new BigDecimal(value).round(DISPLAY_PRECISION).stripTrailingZeros())
                : "none";
        return unit.isEmpty() ? number : number + ' ' + unit;
    }

    private static String plain(final BigDecimal number) {
        return number.signum() == 0 ? "0" : number.toPlainString();
    }
}
