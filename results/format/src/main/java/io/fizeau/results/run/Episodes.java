package io.fizeau.results.run;

import java.util.Map;
import java.util.NavigableMap;
import java.util.NoSuchElementException;
import java.util.StringTokenizer;
import java.util.TreeMap;

/**
 * The number of latency spikes above each threshold, up to {@link #ENOUGH}. A fork cannot know the percentile of its row, so a
 * comment in its histogram log has all thresholds: {@code #[Episodes: 0=1 9000=10 250000=1 400000000=0]}. Immutable.
 *
 * @param countsByThresholdNs the count from each threshold up to the next one.
 */
public record Episodes(NavigableMap<Long, Long> countsByThresholdNs) {
    /** The number of messages, and of episodes, beyond a percentile that is not uncertain. */
    public static final int ENOUGH = 10;

    static final String COMMENT_START = "[Episodes:";

    /** Returns the number of episodes above a latency. */
    public long above(final double thresholdNs) {
        final Map.Entry<Long, Long> step = countsByThresholdNs.floorEntry((long) thresholdNs);
        return step == null ? 0 : step.getValue();
    }

    /** Returns the comment, without its {@code #}. */
    public String comment() {
        final StringBuilder text = new StringBuilder(COMMENT_START);
        countsByThresholdNs.forEach((thresholdNs, count) ->
                text.append(' ').append(thresholdNs).append('=').append(count));
        return text.append(']').toString();
    }

    static Episodes parse(final String comment) throws CorruptLogException {
        final NavigableMap<Long, Long> counts = new TreeMap<>();
        final StringTokenizer numbers = new StringTokenizer(comment.substring(COMMENT_START.length()), " =]\r");
        try {
            while (numbers.hasMoreTokens()) {
                counts.put(Long.parseLong(numbers.nextToken()), Long.parseLong(numbers.nextToken()));
            }
        } catch (final NumberFormatException | NoSuchElementException e) {
            throw new CorruptLogException("has malformed episodes", e);
        }
        return new Episodes(counts);
    }
}
