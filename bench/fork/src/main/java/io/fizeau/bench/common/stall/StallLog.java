package io.fizeau.bench.common.stall;

import java.util.Arrays;
import java.util.stream.LongStream;

/**
 * The disjoint intervals in which at least one measuring thread was stalled or paused. Times are {@link System#nanoTime()} values,
 * which the processes of a Linux host share; {@link ClockOffset} relates those of two hosts. Immutable.
 */
public final class StallLog {
    private final long[] startsNs;
    private final long[] endsNs;
    private final long[] cumulativeNs;
    private final int size;

    /** Creates the union of intervals, given as pairs of start and end in any order. */
    StallLog(final long[] intervals) {
        this.startsNs = new long[intervals.length / 2];
        this.endsNs = new long[startsNs.length];
        this.cumulativeNs = new long[startsNs.length + 1];
        Arrays.setAll(startsNs, i -> intervals[2 * i]);
        Arrays.setAll(endsNs, i -> intervals[2 * i + 1]);
        // Starts and ends can be sorted separately, because a union does not depend on which end belongs to which
        // start.
        Arrays.sort(startsNs);
        Arrays.sort(endsNs);
        int count = 0;
        for (int i = 0; i < startsNs.length; i++) {
            if (count == 0 || startsNs[i] > endsNs[count - 1]) {
                startsNs[count++] = startsNs[i];
            }
            endsNs[count - 1] = endsNs[i];
            cumulativeNs[count] = cumulativeNs[count - 1] + endsNs[i] - startsNs[count - 1];
        }
        this.size = count;
    }

    /**
     * Parses the result of {@link #encode()}.
     *
     * @throws NumberFormatException if the line is malformed.
     */
    public static StallLog decode(final String line) {
        final long[] values =
                Arrays.stream(line.split(" ", -1)).mapToLong(Long::parseLong).toArray();
        return new StallLog(Arrays.copyOfRange(values, 1, values.length));
    }

    /** Returns the log as one line of text. It starts with the number of stalls, so that it is never empty. */
    public String encode() {
        final StringBuilder line = new StringBuilder().append(size);
        for (final long timeNs : intervalsNs()) {
            line.append(' ').append(timeNs);
        }
        return line.toString();
    }

    /** Returns the union of the client's and the server's log. */
    public static StallLog union(final StallLog client, final StallLog server) {
        final long[] mergedIntervals = Arrays.copyOf(client.intervalsNs(), 2 * (client.size + server.size));
        System.arraycopy(server.intervalsNs(), 0, mergedIntervals, 2 * client.size, 2 * server.size);
        return new StallLog(mergedIntervals);
    }

    /** Returns the stalls as pairs of start and end, in chronological order. */
    public long[] intervalsNs() {
        final long[] intervals = new long[2 * size];
        for (int i = 0; i < size; i++) {
            intervals[2 * i] = startsNs[i];
            intervals[2 * i + 1] = endsNs[i];
        }
        return intervals;
    }

    /** Returns whether the log has no interval. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** Converts a log to this host's clock, given how far the clock that recorded it is ahead. */
    public StallLog minus(final long offsetNs) {
        return new StallLog(
                Arrays.stream(intervalsNs()).map(timeNs -> timeNs - offsetNs).toArray());
    }

    /** Returns the parts of the stalls that lie outside the intervals of another log. */
    public StallLog without(final StallLog pauses) {
        final long[] gapsNs = new long[2 * pauses.size + 2];
        gapsNs[0] = Long.MIN_VALUE;
        System.arraycopy(pauses.intervalsNs(), 0, gapsNs, 1, 2 * pauses.size);
        gapsNs[gapsNs.length - 1] = Long.MAX_VALUE;
        return within(gapsNs);
    }

    /** Returns the parts of the stalls that lie within windows, given as pairs of start and end. */
    public StallLog within(final long[] windowsNs) {
        final LongStream.Builder intervals = LongStream.builder();
        for (int window = 0; window < windowsNs.length; window += 2) {
            for (int i = Math.max(0, countStarted(windowsNs[window]) - 1);
                    i < countStarted(windowsNs[window + 1]);
                    i++) {
                if (endsNs[i] > windowsNs[window]) {
                    intervals
                            .add(Math.max(startsNs[i], windowsNs[window]))
                            .add(Math.min(endsNs[i], windowsNs[window + 1]));
                }
            }
        }
        return new StallLog(intervals.build().toArray());
    }

    /** Returns the stalled time between two instants, or 0 if the second is earlier. */
    public long stalledNs(final long fromNs, final long toNs) {
        return Math.max(0, stalledUntilNs(toNs) - stalledUntilNs(fromNs));
    }

    /** Returns the number of stalls that started before the instant. */
    private int countStarted(final long timeNs) {
        final int index = Arrays.binarySearch(startsNs, 0, size, timeNs);
        return index < 0 ? -index - 1 : index;
    }

    /** Returns the number of stalls that overlap the time between two instants. */
    int count(final long fromNs, final long toNs) {
        int count = 0;
        for (int i = 0; i < size; i++) {
            count += Math.min(toNs, endsNs[i]) > Math.max(fromNs, startsNs[i]) ? 1 : 0;
        }
        return count;
    }

    /** Returns the longest stall, clipped to the two instants. */
    long maxStallNs(final long fromNs, final long toNs) {
        long maxStallNs = 0;
        for (int i = 0; i < size; i++) {
            maxStallNs = Math.max(maxStallNs, Math.min(toNs, endsNs[i]) - Math.max(fromNs, startsNs[i]));
        }
        return maxStallNs;
    }

    private long stalledUntilNs(final long timeNs) {
        final int startedCount = countStarted(timeNs);
        return startedCount == 0 ? 0 : cumulativeNs[startedCount] - Math.max(0, endsNs[startedCount - 1] - timeNs);
    }
}
