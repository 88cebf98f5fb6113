package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.error.TransportException;
import io.fizeau.core.settings.Quantity;
import io.fizeau.results.document.NumberParser;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RunChecks;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;

/** Parses and formats the percentages, durations and counts of options. */
final class OptionValues {
    /** Discards the rounding error of the division by 100. */
    private static final MathContext PERCENT_PRECISION = new MathContext(15);

    private static final Duration MIN_DURATION = Duration.ofMillis(1);
    private static final Duration MAX_TIME_LIMIT = Duration.ofDays(2);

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

    /** Parses {@code --threshold} as {@code show} and {@code compare} do, and returns it as a fraction. */
    static double parseThreshold(final String text) {
        try {
            return RunChecks.parseThreshold(text);
        } catch (final ResultsException e) {
            throw TransportException.badRequest(String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the text from which {@link #parseFraction} reads a fraction, such as {@code 0.5%}. */
    static String percentText(final double fraction) {
        return Quantity.PERCENTAGE.format(
                BigDecimal.valueOf(fraction).movePointRight(2).round(PERCENT_PRECISION));
    }

    /** Parses a duration such as {@code 10m}. */
    static Duration parseDuration(final String option, final String text, final Duration max) {
        final Duration duration =
                Duration.ofNanos(Quantity.DURATION.parseLong(text).orElse(0L));
        if (duration.compareTo(MIN_DURATION) < 0 || duration.compareTo(max) > 0) {
            throw notAllowed(option, text, "a time from " + text(MIN_DURATION) + " to " + text(max) + ", such as 30s");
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

    /** Parses the time limit of a sequential run. */
    static Duration parseTimeLimit(final String text) {
        return parseDuration("--time-limit", text, MAX_TIME_LIMIT);
    }

    /** Parses a warm-up time such as {@code 600ms}. */
    static Duration parseWarmup(final String text) {
        return parseDuration("warmup", text, MAX_TIME_LIMIT);
    }

    /** Parses a number of rounds. */
    static int parseRounds(final String text) {
        if (!text.matches("[1-9]\\d{0,8}")) {
            throw TransportException.badRequest("rounds takes whole numbers from 1, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }

    private static TransportException notAllowed(final String option, final String text, final String allowed) {
        return TransportException.badRequest(option + ' ' + text + " is not allowed: it takes " + allowed);
    }
}
