package io.fizeau.results.suite;

import java.util.Objects;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The course of a fraction around an event that the benchmark causes, such as a fault. A fork reports each point as a
 * secondary result with the label {@link #pointId}, and {@link SuiteChart#event} declares the chart. Stateless.
 */
public final class EventTimeline {
    private static final Pattern POINT_ID = Pattern.compile("timeline:(?:(\\w+):)?(-?\\d{1,12})us");
    private static final long NS_PER_US = 1_000;

    private EventTimeline() {}

    /**
     * Returns the ID of one point.
     *
     * @param offsetNs the middle of the point's interval, relative to the start of the event.
     */
    public static String pointId(final long offsetNs) {
        return "timeline:" + offsetNs / NS_PER_US + "us";
    }

    /** Returns the ID of a point of a named series. An offered rate with steps has those of {@link StepMetrics#CHARTED_PERCENTILES}. */
    public static String pointId(final String series, final long offsetNs) {
        return pointId(offsetNs).replace(":", ':' + series + ':');
    }

    /** Returns whether an ID is that of a point of any series. */
    public static boolean isPoint(final String id) {
        return POINT_ID.matcher(id).matches();
    }

    /** Returns the offset of a {@link #pointId(long)}, or empty for any other ID. */
    public static OptionalLong offsetNs(final String id) {
        return offsetNs("", id);
    }

    /** Returns the offset of a point of a series, or empty for any other ID. */
    public static OptionalLong offsetNs(final String series, final String id) {
        final Matcher matcher = POINT_ID.matcher(id);
        return matcher.matches() && series.equals(Objects.toString(matcher.group(1), ""))
                ? OptionalLong.of(Long.parseLong(matcher.group(2)) * NS_PER_US)
                : OptionalLong.empty();
    }
}
