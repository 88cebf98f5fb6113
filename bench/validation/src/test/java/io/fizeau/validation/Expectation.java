package io.fizeau.validation;

import java.math.BigDecimal;
import java.math.MathContext;

/**
 * An expected value with a tolerance. Immutable.
 *
 * @param expectedText the value or range, as text.
 * @param lowerBound the lower bound of the tolerance.
 * @param upperBound the upper bound of the tolerance.
 * @param unit the unit of all values; may be empty.
 * @param toleranceText the tolerance, as text.
 * @param sensitivity which misses host stalls can explain.
 */
record Expectation(
        String expectedText,
        double lowerBound,
        double upperBound,
        String unit,
        String toleranceText,
        StallSensitivity sensitivity) {
    private static final MathContext DISPLAY_PRECISION = new MathContext(4);
    private static final double HUNDRED = 100.0;

    /** Creates an expectation that holds whatever the host does. */
    Expectation(
            final String expectedText,
            final double lowerBound,
            final double upperBound,
            final String unit,
            final String toleranceText) {
        this(expectedText, lowerBound, upperBound, unit, toleranceText, StallSensitivity.NONE);
    }

    /**
     * Returns an expectation with an absolute tolerance.
     *
     * @param unit the unit of both values; may be empty.
     */
    static Expectation within(final double value, final double absoluteTolerance, final String unit) {
        return new Expectation(
                format(value, unit),
                value - absoluteTolerance,
                value + absoluteTolerance,
                unit,
                "+-" + format(absoluteTolerance, unit));
    }

    /**
     * Returns an expectation with a relative tolerance.
     *
     * @param value a positive value.
     * @param unit may be empty.
     */
    static Expectation withinPercent(final double value, final double percent, final String unit) {
        final double absoluteTolerance = value * percent / HUNDRED;
        return new Expectation(
                format(value, unit),
                value - absoluteTolerance,
                value + absoluteTolerance,
                unit,
                "+-" + format(percent, "%"));
    }

    /**
     * Returns the expectation of a range, with an absolute tolerance at both bounds.
     *
     * @param unit the unit of all values; may be empty.
     */
    static Expectation between(final double min, final double max, final double absoluteTolerance, final String unit) {
        return new Expectation(
                format(min, "") + " to " + format(max, unit),
                min - absoluteTolerance,
                max + absoluteTolerance,
                unit,
                "+-" + format(absoluteTolerance, unit));
    }

    /**
     * Returns the expectation of a range, with a relative tolerance at both bounds.
     *
     * @param min the positive lower bound.
     * @param unit may be empty.
     */
    static Expectation betweenWithinPercent(
            final double min, final double max, final double percent, final String unit) {
        return new Expectation(
                format(min, "") + " to " + format(max, unit),
                min * (1 - percent / HUNDRED),
                max * (1 + percent / HUNDRED),
                unit,
                "+-" + format(percent, "%"));
    }

    Expectation withSensitivity(final StallSensitivity newSensitivity) {
        return new Expectation(expectedText, lowerBound, upperBound, unit, toleranceText, newSensitivity);
    }

    /**
     * Compares a measurement with this expectation. NaN is never within the tolerance.
     *
     * @param measuredValue the measurement, in this expectation's unit.
     * @param note may be empty.
     */
    KnownAnswerOutcome evaluate(final String metric, final double measuredValue, final String note) {
        final boolean isWithin = measuredValue >= lowerBound && measuredValue <= upperBound;
        return new KnownAnswerOutcome(
                metric + ": " + format(measuredValue, unit) + ", expected "
                        + (expectedText + ' ' + toleranceText).strip() + (note.isEmpty() ? "" : "; " + note),
                isWithin ? KnownAnswerVerdict.OK : KnownAnswerVerdict.FAILED,
                isWithin || !Double.isFinite(measuredValue)
                        ? StallSensitivity.NEVER
                        : sensitivity.explainingFraction(
                                measuredValue, measuredValue > upperBound ? upperBound : lowerBound));
    }

    /**
     * Formats a value with four significant digits.
     *
     * @param unit the suffix; may be empty.
     */
    static String format(final double value, final String unit) {
        final String number = Double.isFinite(value)
                ? toPlainString(new BigDecimal(value).round(DISPLAY_PRECISION).stripTrailingZeros())
                : "none";
        return unit.isEmpty() ? number : number + ' ' + unit;
    }

    private static String toPlainString(final BigDecimal number) {
        return number.signum() == 0 ? "0" : number.toPlainString();
    }
}
