package io.fizeau.results.compare;

import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.MetricKind;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts a comparison into words, such as {@code 7% slower (2-13%)} or {@code 37x faster (34-40)}. Stateless. */
public final class OutcomeText {
    /** The factor from which a change is a multiple instead of a percentage of the baseline. */
    private static final double MIN_FACTOR = 1.5;

    private static final double MIN_CHANGE = 0.0005;
    private static final double MAX_FACTOR = 1_000;
    private static final double MAX_BOUND = 0.15;
    private static final Set<String> SPEED_UNITS = Set.of("ns", "us", "ms", "s", "ns/op", "1/s", "MB/s", "Mbit/s");

    private static final Pattern DECIMAL_RANGE = Pattern.compile("(\\d+\\.\\d+)-(\\d+\\.\\d+)%?");

    private OutcomeText() {}

    /** Returns the verdict with the change and its confidence interval. */
    static String of(final MetricComparison comparison) {
        final Metric metric = comparison.metric();
        final RatioEstimate interval = comparison.ratio();
        if (comparison.hasEarlierVerdict()) {
            return comparison.changeInWords() + " (" + comparison.verdictText() + " after " + interval.pairs()
                    + " rounds)";
        }
        return switch (comparison.verdict()) {
            case PENDING -> comparison.changeInWords() + " (" + comparison.verdictText() + ')';
            case BETTER, WORSE, CHANGED -> difference(metric, comparison.reportedRatio(), interval);
            case EQUIVALENT -> equivalence(metric);
            case INCONCLUSIVE -> {
                if (interval.isSignificant() || interval.isWithin(metric.threshold())) {
                    yield "unclear (a value is uncertain)";
                }
                final Optional<String> bound = bound(interval);
                if (bound.isPresent()
                        && Stream.of(comparison.value(), comparison.baselineValue())
                                .noneMatch(side -> side.isUncertain() || side.isLowerBound())) {
                    yield bound.get();
                }
                final boolean isLowerBetter = metric.better() == MetricDirection.LOWER;
                yield "unclear (" + change(metric, isLowerBetter ? interval.high() : interval.low()) + " to "
                        + change(metric, isLowerBetter ? interval.low() : interval.high()) + ')';
            }

            case TOO_FEW_ROUNDS ->
                "no verdict (needs " + Verdict.MIN_ROUNDS + " rounds"
                        + (interval.pairs() > 0 ? ", has " + interval.pairs() : "") + ')';
            case RUN_CONFOUNDED ->
                untestedChange(metric, comparison.reportedRatio())
                        + (comparison.design() == ComparisonDesign.RUNS
                                ? " (a side has one run with a value)"
                                : " (" + comparison.verdict().label() + ')');
            default ->
                comparison.verdict().hasRemedy()
                        ? "no verdict (" + comparison.verdict().label() + ')'
                        : comparison.verdict().label();
        };
    }

    /** Returns the outcome of a ratio whose interval excludes 1. */
    public static String difference(final Metric metric, final RatioEstimate ratio) {
        return difference(metric, ratio.ratio(), ratio);
    }

    /** The value gets the digits of its interval if it would otherwise be rounded out of it. */
    private static String difference(final Metric metric, final double ratio, final RatioEstimate interval) {
        final String range = range(interval);
        final Matcher bounds = DECIMAL_RANGE.matcher(range);
        String amount = amount(ratio);
        if (bounds.matches() && amount.endsWith("%") == range.endsWith("%")) {
            final BigDecimal low = new BigDecimal(bounds.group(1));
            final BigDecimal shown = new BigDecimal(amount.substring(0, amount.length() - 1));
            if (shown.compareTo(low) < 0 || shown.compareTo(new BigDecimal(bounds.group(2))) > 0) {
                amount = BigDecimal.valueOf(amount.endsWith("%") ? 100 * size(ratio) : factor(ratio))
                                .setScale(low.scale(), RoundingMode.HALF_UP)
                        + amount.substring(amount.length() - 1);
            }
        }
        return amount + ' ' + word(metric, ratio) + (range.startsWith(">") ? "" : " (" + range + ')');
    }

    /** Returns the outcome of a ratio whose interval lies within the metric's threshold. */
    public static String equivalence(final Metric metric) {
        return "same (within "
                + BigDecimal.valueOf(100 * metric.threshold())
                        .round(new MathContext(4))
                        .stripTrailingZeros()
                        .toPlainString()
                + "%)";
    }

    /** Returns how close to 1 an interval without a verdict lies, such as {@code within 13%}; empty if it is too wide to say much. */
    public static Optional<String> bound(final RatioEstimate interval) {
        final double size = Math.max(size(interval.low()), size(interval.high()));
        return size <= MAX_BOUND ? Optional.of("within " + (int) Math.ceil(100 * size) + '%') : Optional.empty();
    }

    /** Returns a confidence level, such as {@code 95%}, given 1 minus that level. */
    public static String level(final double alpha) {
        // Rounding must not overstate the level.
        final BigDecimal percent = BigDecimal.valueOf(alpha)
                .movePointRight(2)
                .round(new MathContext(9))
                .round(new MathContext(2, RoundingMode.UP));
        return BigDecimal.valueOf(100).subtract(percent).stripTrailingZeros().toPlainString() + '%';
    }

    /** Returns a ratio in words, without its interval. */
    public static String change(final Metric metric, final double ratio) {
        return amount(ratio) + ' ' + word(metric, ratio);
    }

    /** Returns a ratio without a verdict in words. Unlike one with a verdict, it may round to no change. */
    public static String untestedChange(final Metric metric, final double ratio) {
        return Math.abs(ratio - 1) < MIN_CHANGE ? "equal" : change(metric, ratio);
    }

    /** Returns the range of two ratios in words. */
    public static String changeRange(final Metric metric, final double first, final double second) {
        if (!word(metric, first).equals(word(metric, second))) {
            return change(metric, first) + " to " + change(metric, second);
        }
        final double near = factor(first) < factor(second) ? first : second;
        final double far = factor(first) < factor(second) ? second : first;
        return (amount(near).equals(amount(far)) ? "" : amount(near) + " to ") + change(metric, far);
    }

    private static String amount(final double ratio) {
        return factor(ratio) >= MIN_FACTOR ? multiple(factor(ratio)) + 'x' : percent(ratio - 1) + '%';
    }

    /** Returns the amount that {@link #change} states, as a fraction: 0.07 for "7% slower", and 1 for "2.0x slower". */
    static double size(final double ratio) {
        return factor(ratio) >= MIN_FACTOR ? factor(ratio) - 1 : Math.abs(ratio - 1);
    }

    /** Returns "faster" or "slower" for a time or a rate, "lower" or "higher" for a counter or a cost, and otherwise "better" or "worse". */
    static String word(final Metric metric, final double ratio) {
        if (metric.kind() == MetricKind.COUNTER || metric.kind() == MetricKind.COST) {
            return ratio < 1 ? "lower" : "higher";
        }
        final boolean isBetter = (ratio < 1) == (metric.better() == MetricDirection.LOWER);
        if (SPEED_UNITS.contains(metric.unit())) {
            return isBetter ? "faster" : "slower";
        }
        return isBetter ? "better" : "worse";
    }

    /** Formats an interval that excludes 1, in the form that its estimate has. */
    private static String range(final RatioEstimate interval) {
        final double near = interval.ratio() < 1 ? interval.high() : interval.low();
        final double far = interval.ratio() < 1 ? interval.low() : interval.high();
        return factor(interval.ratio()) >= MIN_FACTOR
                ? bounds(multiple(factor(near)), multiple(factor(far)), factor(near), factor(far))
                : bounds(percent(near - 1), percent(far - 1), 100 * Math.abs(near - 1), 100 * Math.abs(far - 1)) + '%';
    }

    /** Joins the texts of two bounds. If they are equal, rounds the bounds outwards to one more digit. */
    private static String bounds(final String lowText, final String highText, final double low, final double high) {
        if (!lowText.equals(highText) || high >= MAX_FACTOR || low < 0.1) {
            return lowText + '-' + highText;
        }
        final int scale = new BigDecimal(lowText).scale() + 1;
        return BigDecimal.valueOf(low).setScale(scale, RoundingMode.FLOOR) + "-"
                + BigDecimal.valueOf(high).setScale(scale, RoundingMode.CEILING);
    }

    private static double factor(final double ratio) {
        return Math.max(ratio, 1 / ratio);
    }

    /** Uses two significant digits, or more where these would round to 1 and so contradict the verdict. */
    private static String multiple(final double factor) {
        if (factor >= MAX_FACTOR) {
            return factor > MAX_FACTOR * MAX_FACTOR ? ">1000000" : twoDigits(factor);
        }
        return factor < 1.1
                ? String.format(Locale.ROOT, "%.2f", Math.max(1.01, factor))
                : String.format(Locale.ROOT, factor < 9.95 ? "%.1f" : "%.0f", factor);
    }

    /** Formats the magnitude of a fraction. It never rounds to 0, which would contradict the verdict. */
    private static String percent(final double fraction) {
        final double percent = Math.abs(fraction) * 100;
        return percent < 0.95
                ? String.format(Locale.ROOT, "%.1f", Math.max(0.1, percent))
                : String.format(Locale.ROOT, "%.0f", percent);
    }

    private static String twoDigits(final double value) {
        return BigDecimal.valueOf(value).round(new MathContext(2)).toPlainString();
    }
}
