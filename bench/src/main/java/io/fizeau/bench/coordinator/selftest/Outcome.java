package io.fizeau.bench.coordinator.selftest;

import java.math.BigDecimal;
import java.math.MathContext;
import org.jspecify.annotations.Nullable;

/**
 * One expectation, and what was measured. Immutable.
 *
 * @param experiment the experiment's name.
 * @param what the quantity.
 * @param expected what was known beforehand, as text.
 * @param tolerance how far the measured value may lie from it, as text; empty where only yes or no is asked.
 * @param measured what was measured, as text; empty if nothing was.
 * @param figures the same as numbers, or null where the answer is not a number.
 * @param verdict whether the two agree.
 * @param note what a reader should know beside it, such as why something was skipped; may be empty.
 */
public record Outcome(
        String experiment,
        String what,
        String expected,
        String tolerance,
        String measured,
        @Nullable Figures figures,
        Verdict verdict,
        String note) {
    /**
     * An outcome in numbers.
     *
     * @param expected what was known beforehand.
     * @param low the least value within the tolerance.
     * @param high the greatest.
     * @param measured what was measured.
     * @param unit of all of them; may be empty.
     */
    public record Figures(double expected, double low, double high, double measured, String unit) {}

    /** The same outcome, but the machine may be the reason for it: then the experiment tells nothing of the instrument. */
    Outcome undetermined(final String why) {
        return new Outcome(
                experiment,
                what,
                expected,
                tolerance,
                measured,
                figures,
                Verdict.UNDETERMINED,
                note.isEmpty() ? why : note + "; " + why);
    }

    /**
     * Of a question that is answered by yes or no.
     *
     * @param experiment the experiment's name.
     * @param what the question.
     * @param expected the answer that was known beforehand.
     * @param measured the answer that was found.
     * @param isAsExpected whether the two agree.
     * @param note may be empty.
     */
    public static Outcome answer(
            final String experiment,
            final String what,
            final String expected,
            final String measured,
            final boolean isAsExpected,
            final String note) {
        return new Outcome(
                experiment, what, expected, "", measured, null, isAsExpected ? Verdict.OK : Verdict.OFF, note);
    }

    /**
     * Of an experiment that this machine cannot carry out.
     *
     * @param experiment the experiment's name.
     * @param what the quantity.
     * @param why what is missing.
     */
    public static Outcome skipped(final String experiment, final String what, final String why) {
        return new Outcome(experiment, what, "", "", "", null, Verdict.SKIPPED, why);
    }

    /**
     * Of an experiment that broke.
     *
     * @param experiment the experiment's name.
     * @param reason why, in one line.
     */
    public static Outcome failed(final String experiment, final String reason) {
        return new Outcome(experiment, "all of it", "a result", "", "none", null, Verdict.OFF, "failed: " + reason);
    }

    /** What became of one expectation. */
    public enum Verdict {
        /** What was measured lies within the tolerance. */
        OK,
        /** It does not, or nothing could be measured although it should have been. */
        OFF,
        /** It does not, and something else ran on the machine that explains it. */
        UNDETERMINED,
        /** This machine lacks what the experiment needs; the note says what. */
        SKIPPED
    }

    /**
     * A number that is known beforehand, and how far a measured one may lie from it. Immutable.
     *
     * @param expected the number, or text for the range it lies in.
     * @param value the number, or the middle of the range.
     * @param low the least value within the tolerance.
     * @param high the greatest value within the tolerance.
     * @param unit of all of them; may be empty.
     * @param tolerance as text.
     */
    public record Expectation(String expected, double value, double low, double high, String unit, String tolerance) {
        private static final MathContext SHOWN = new MathContext(4);
        private static final double HUNDRED = 100.0;

        /**
         * A number, give or take an amount.
         *
         * @param value the number.
         * @param plusMinus the amount, in the same unit.
         * @param unit may be empty.
         */
        public static Expectation within(final double value, final double plusMinus, final String unit) {
            return new Expectation(
                    text(value, unit), value, value - plusMinus, value + plusMinus, unit, "+-" + text(plusMinus, unit));
        }

        /**
         * A number, give or take a share of it.
         *
         * @param value the number, over 0.
         * @param percent the share.
         * @param unit may be empty.
         */
        public static Expectation withinPercent(final double value, final double percent, final String unit) {
            final double amount = value * percent / HUNDRED;
            return new Expectation(
                    text(value, unit), value, value - amount, value + amount, unit, "+-" + text(percent, "%"));
        }

        /**
         * A number that is only known to lie between two others, give or take a share of them.
         *
         * @param least the lower one, over 0.
         * @param most the upper one.
         * @param percent the share.
         * @param unit may be empty.
         */
        public static Expectation betweenWithPercent(
                final double least, final double most, final double percent, final String unit) {
            return new Expectation(
                    text(least, "") + " to " + text(most, unit),
                    (least + most) / 2,
                    least * (1 - percent / HUNDRED),
                    most * (1 + percent / HUNDRED),
                    unit,
                    "+-" + text(percent, "%"));
        }

        /**
         * Holds a measured number against it. What is not a number is never within a tolerance.
         *
         * @param experiment the experiment's name.
         * @param what the quantity.
         * @param measured the number, in this unit.
         * @param note may be empty.
         */
        public Outcome judge(final String experiment, final String what, final double measured, final String note) {
            final boolean isWithin = measured >= low && measured <= high;
            return new Outcome(
                    experiment,
                    what,
                    expected,
                    tolerance,
                    text(measured, unit),
                    new Outcome.Figures(value, low, high, measured, unit),
                    isWithin ? Verdict.OK : Verdict.OFF,
                    note);
        }

        /**
         * A number with four digits, as a person reads it.
         *
         * @param value the number.
         * @param unit goes behind it; may be empty.
         */
        public static String text(final double value, final String unit) {
            final String number = Double.isFinite(value)
                    ? plain(new BigDecimal(value).round(SHOWN).stripTrailingZeros())
                    : "none";
            return unit.isEmpty() ? number : number + ' ' + unit;
        }

        private static String plain(final BigDecimal number) {
            return number.signum() == 0 ? "0" : number.toPlainString();
        }
    }
}
