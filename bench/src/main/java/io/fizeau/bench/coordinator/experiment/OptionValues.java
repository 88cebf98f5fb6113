package io.fizeau.bench.coordinator.experiment;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Quantity;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.Thresholds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;

/** Parses and formats the percentages, durations and labels of options. Invalid text causes a {@link TransportException}. */
public final class OptionValues {
    /** Discards the rounding error of the division by 100. */
    private static final MathContext PERCENT_PRECISION = new MathContext(15);

    private static final Duration MIN_DURATION = Duration.ofMillis(1);
    private static final Pattern LABEL_PATTERN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private OptionValues() {}

    /** Parses a percentage and returns it as a fraction, such as 0.03 for {@code 3%}. */
    static double parseFraction(
            final String option, final String text, final double minPercent, final double maxPercent) {
        final double percent = NumberParser.percent(text);
        if (!(percent >= minPercent && percent <= maxPercent)) {
            throw notAllowed(
                    option,
                    text,
                    percentText(minPercent / 100) + " to " + percentText(maxPercent / 100) + ", such as 3%");
        }
        return percent / 100;
    }

    /** Parses {@code --threshold} as {@code show} and {@code compare} do. */
    static Thresholds parseThresholds(final List<String> texts) {
        try {
            return Thresholds.parse(texts);
        } catch (final ResultsException e) {
            throw TransportException.badRequest(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the text from which {@link #parseThresholds} reads the values, separated by commas. */
    static String thresholdsText(final Thresholds thresholds) {
        final StringJoiner text = new StringJoiner(",");
        if (thresholds.threshold() > 0) {
            text.add(percentText(thresholds.threshold()));
        }
        thresholds
                .benchmarkThresholds()
                .forEach((pattern, fraction) -> text.add(pattern + '=' + percentText(fraction)));
        return text.toString();
    }

    /** Returns the text from which {@link #parseFraction} reads a fraction, such as {@code 0.5%}. */
    static String percentText(final double fraction) {
        return Quantity.PERCENTAGE.format(
                BigDecimal.valueOf(fraction).movePointRight(2).round(PERCENT_PRECISION));
    }

    /** Parses a duration such as {@code 10m}. */
    public static Duration parseDuration(final String option, final String text, final Duration max) {
        return parseDuration(option, text, MIN_DURATION, max);
    }

    static Duration parseDuration(final String option, final String text, final Duration min, final Duration max) {
        final Duration duration =
                Duration.ofNanos(Quantity.DURATION.parseLong(text).orElse(0L));
        if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
            throw notAllowed(
                    option, text, "a time from " + text(min) + " to " + text(max) + ", with the unit ms, s, m or h");
        }
        return duration;
    }

    /** Returns the text from which {@link #parseDuration} reads a duration. Unlike a spec, it uses minutes and hours. */
    static String text(final Duration duration) {
        final long minutes = duration.toMinutes();
        if (minutes == 0 || !duration.equals(Duration.ofMinutes(minutes))) {
            return Quantity.DURATION.format(duration.toNanos());
        }
        return duration.toMinutesPart() == 0 ? duration.toHours() + "h" : minutes + "m";
    }

    /**
     * Validates and returns a label, which becomes part of a directory name.
     *
     * @throws TransportException if the label is invalid.
     */
    public static String validateLabel(final String label) {
        if (!LABEL_PATTERN.matcher(label).matches()) {
            throw TransportException.badRequest("--label '" + label
                    + "' is not allowed: use up to 64 letters, digits, dots, dashes and underscores,"
                    + " starting with a letter or digit");
        }
        return label;
    }

    static TransportException notAllowed(final String option, final String text, final String allowed) {
        return TransportException.badRequest(option + ' ' + text + " is not allowed: it takes " + allowed);
    }
}
