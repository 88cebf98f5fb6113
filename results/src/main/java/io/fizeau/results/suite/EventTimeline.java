package io.fizeau.results.suite;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The course of a fraction around an event that the benchmark causes, such as a fault. A fork reports each point as a
 * secondary result with the label {@link #pointId}. Immutable.
 *
 * @param quantity the name of the fraction, such as {@code availability}.
 * @param event the name of the event.
 * @param eventDuration the metric with the duration of the event, in nanoseconds.
 * @param description a sentence or two that explain the fraction.
 */
public record EventTimeline(String quantity, String event, Metric eventDuration, String description) {

    private static final Pattern POINT_ID = Pattern.compile("timeline:(-?\\d{1,12})us");
    private static final long NS_PER_US = 1_000;

    /** Rejects null components. */
    public EventTimeline {
        Stream.of(quantity, event, eventDuration, description).forEach(Objects::requireNonNull);
    }

    /**
     * Returns the ID of one point.
     *
     * @param offsetNs the middle of the point's interval, relative to the start of the event.
     */
    public static String pointId(final long offsetNs) {
        return "timeline:" + offsetNs / NS_PER_US + "us";
    }

    /** Returns the offset of a {@link #pointId}, or empty for any other ID. */
    public static OptionalLong offsetNs(final String id) {
        final Matcher matcher = POINT_ID.matcher(id);
        return matcher.matches() ? OptionalLong.of(Long.parseLong(matcher.group(1)) * NS_PER_US) : OptionalLong.empty();
    }
}
