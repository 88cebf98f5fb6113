package io.fizeau.results.run;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The times that the planner gave a fork, and the minimum that its row requires. Immutable.
 *
 * @param warmUp the fixed part of the warm-up.
 * @param warmUpLimit the limit of its adaptive part.
 * @param measurement the time of one measurement iteration.
 * @param extensionLimit how much longer an iteration may go on.
 */
public record PlannedTimes(
        Duration warmUp,
        Duration warmUpLimit,
        Duration measurement,
        Duration extensionLimit,
        Duration minWarmUp,
        Duration minMeasurement) {
    /** For a fork without a note. It requires nothing. */
    private static final PlannedTimes UNKNOWN =
            new PlannedTimes(Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ZERO);

    private static final String FORMAT =
            "warmUp=%s warmUpLimit=%s measurement=%s extensionLimit=%s minWarmUp=%s minMeasurement=%s";
    private static final Pattern SYNTAX = Pattern.compile(FORMAT.replace("%s", "(\\d{1,18})ns"));

    /** Reads a fork's note. */
    public static PlannedTimes of(final ForkResult fork) {
        final Matcher matcher = SYNTAX.matcher(fork.note(Notes.TIMES));
        final IntFunction<Duration> time = group -> Duration.ofNanos(Long.parseLong(matcher.group(group)));
        return matcher.matches()
                ? new PlannedTimes(
                        time.apply(1), time.apply(2), time.apply(3), time.apply(4), time.apply(5), time.apply(6))
                : UNKNOWN;
    }

    /** Returns the note that {@link #of} reads. */
    public Map<Note, String> note() {
        final Object[] times = Stream.of(warmUp, warmUpLimit, measurement, extensionLimit, minWarmUp, minMeasurement)
                .map(time -> time.toNanos() + "ns")
                .toArray();
        return Map.of(Notes.TIMES, String.format(Locale.ROOT, FORMAT, times));
    }

    /** Returns whether the fork has less than its row requires, if it warms up for this much longer than its fixed part. */
    public boolean isTooShort(final Duration furtherWarmUp) {
        return warmUp.plus(furtherWarmUp).compareTo(minWarmUp) < 0 || measurement.compareTo(minMeasurement) < 0;
    }

    /** Returns a copy with another fixed warm-up. */
    public PlannedTimes withWarmUp(final Duration time) {
        return new PlannedTimes(time, warmUpLimit, measurement, extensionLimit, minWarmUp, minMeasurement);
    }

    /** Returns a copy that requires at least the given measurement. */
    public PlannedTimes requiring(final Duration time) {
        return new PlannedTimes(
                warmUp,
                warmUpLimit,
                measurement,
                extensionLimit,
                minWarmUp,
                Collections.max(List.of(minMeasurement, time)));
    }

    /** Returns how a user gives a fork the required times, rounded up to seconds. Plain JMH has no {@code --} and no {@code --duration}. */
    public String advice(final boolean isPlainJmh) {
        final String options = ((warmUp.isZero() && !minWarmUp.isZero() ? "-wi 1 " : "")
                        + option("-w", minWarmUp)
                        + option("-r", minMeasurement))
                .strip();
        return isPlainJmh
                ? "use '" + options + "'"
                : "use '-- " + options + (minMeasurement.isZero() ? "'" : "' in place of any --duration");
    }

    private static String option(final String name, final Duration time) {
        return time.isZero() ? "" : name + ' ' + (time.minusNanos(1).toSeconds() + 1) + "s ";
    }
}
