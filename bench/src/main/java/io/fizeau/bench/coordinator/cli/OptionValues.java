package io.fizeau.bench.coordinator.cli;

import io.fizeau.core.error.TransportException;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the percentages, durations and counts of options. */
final class OptionValues {
    private static final Pattern PERCENT = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3})?)%");
    private static final Pattern TIME = Pattern.compile("(\\d{1,9})(s|m|h)");
    private static final Pattern WARMUP = Pattern.compile("([1-9]\\d{0,5})(ms|s)");
    private static final Duration MAX_TIME_LIMIT = Duration.ofDays(2);

    private OptionValues() {}

    /** Parses a percentage and returns it as a fraction, such as 0.03 for {@code 3%}. The limits are in percent. */
    static double parseFraction(final String option, final String text, final double min, final double max) {
        final Matcher matcher = PERCENT.matcher(text);
        if (matcher.matches()) {
            final double percent = Double.parseDouble(matcher.group(1));
            if (percent >= min && percent <= max) {
                return percent / 100;
            }
        }
        throw TransportException.badRequest(
                option + ' ' + text + " is not allowed: it takes " + min + "% to " + max + "%, such as 3%");
    }

    /** Parses a duration such as {@code 10m}. */
    static Duration parseDuration(final String option, final String text, final Duration max) {
        final Matcher matcher = TIME.matcher(text);
        if (matcher.matches()) {
            final long number = Long.parseLong(matcher.group(1));
            final Duration duration = switch (matcher.group(2)) {
                case "s" -> Duration.ofSeconds(number);
                case "m" -> Duration.ofMinutes(number);
                default -> Duration.ofHours(number);
            };
            if (!duration.isZero() && duration.compareTo(max) <= 0) {
                return duration;
            }
        }
        throw TransportException.badRequest(option + ' ' + text
                + " is not allowed: it takes a time such as 90s, 10m or 2h, up to " + max.toHours() + "h");
    }

    /** Parses the time limit of a sequential run. */
    static Duration parseTimeLimit(final String text) {
        return parseDuration("--time-limit", text, MAX_TIME_LIMIT);
    }

    /** Parses a warm-up time such as {@code 600ms}. */
    static Duration parseWarmup(final String text) {
        final Matcher matcher = WARMUP.matcher(text);
        if (!matcher.matches()) {
            throw TransportException.badRequest("warmup takes a time such as 600ms or 3s, not '" + text + "'");
        }
        final long number = Long.parseLong(matcher.group(1));
        return matcher.group(2).equals("s") ? Duration.ofSeconds(number) : Duration.ofMillis(number);
    }

    /** Parses a number of rounds. */
    static int parseRounds(final String text) {
        if (!text.matches("[1-9]\\d{0,8}")) {
            throw TransportException.badRequest("rounds takes whole numbers from 1, not '" + text + "'");
        }
        return Integer.parseInt(text);
    }
}
