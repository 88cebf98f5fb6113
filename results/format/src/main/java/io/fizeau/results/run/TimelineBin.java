package io.fizeau.results.run;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One line of a fork's {@code histograms/NNN-timeline.csv}: the messages with an intended send time in one interval, and the
 * disturbances that began in it.
 *
 * @param startEpochUs the start of the interval, in microseconds since 1970.
 * @param widthUs the length of the interval.
 * @param count the number of messages with a response; may be 0.
 * @param meanNs their mean latency; 0 without messages.
 * @param maxNs their highest latency; 0 without messages.
 * @param disturbancesNs the durations of the disturbances of each kind that occurred. A cell separates them by spaces.
 */
public record TimelineBin(
        long startEpochUs,
        long widthUs,
        long count,
        long meanNs,
        long maxNs,
        Map<DisturbanceKind, List<Long>> disturbancesNs) {
    /** The end of a timeline's file name. */
    public static final String FILE_SUFFIX = "timeline.csv";

    private static final String LATENCY_COLUMNS = "startEpochUs,widthUs,count,meanNs,maxNs,";

    /** The first line of a timeline file. */
    public static final String CSV_HEADER = header(List.of(DisturbanceKind.values()));

    private static final int LATENCY_COLUMN_COUNT = 5;
    private static final int MAX_DIGITS = 18;

    private static String header(final List<DisturbanceKind> kinds) {
        return kinds.stream().map(DisturbanceKind::column).collect(Collectors.joining(",", LATENCY_COLUMNS, ""));
    }

    /** Returns the duration of the longest disturbance of a kind; 0 if there is none. */
    public long longestNs(final DisturbanceKind kind) {
        return disturbancesNs.getOrDefault(kind, List.of()).stream().reduce(0L, Math::max);
    }

    /** Returns the line of a timeline file, without its terminator. */
    public String csvLine() {
        return Stream.concat(
                        Stream.of(startEpochUs, widthUs, count, meanNs, maxNs),
                        Stream.of(DisturbanceKind.values())
                                .map(kind -> disturbancesNs.getOrDefault(kind, List.of(0L)).stream()
                                        .map(String::valueOf)
                                        .collect(Collectors.joining(" "))))
                .map(String::valueOf)
                .collect(Collectors.joining(","));
    }

    /** Parses the lines of a timeline file, whose header names the kinds of disturbance that it has. */
    static List<TimelineBin> parse(final List<String> lines) throws CorruptLogException {
        final List<DisturbanceKind> kinds = Stream.of(DisturbanceKind.values())
                .filter(kind -> lines.get(0).contains(kind.column()))
                .toList();
        if (!lines.get(0).equals(header(kinds))) {
            throw new CorruptLogException("has an unknown header");
        }
        final List<TimelineBin> bins = new ArrayList<>();
        for (final String line : lines.subList(1, lines.size())) {
            bins.add(parse(line, kinds));
        }
        bins.sort(Comparator.comparingLong(TimelineBin::startEpochUs));
        return bins;
    }

    private static TimelineBin parse(final String line, final List<DisturbanceKind> kinds) throws CorruptLogException {
        final String[] cells = line.split(",", -1);
        if (cells.length != LATENCY_COLUMN_COUNT + kinds.size()) {
            throw new CorruptLogException("has a malformed line");
        }
        final Map<DisturbanceKind, List<Long>> disturbancesNs = new EnumMap<>(DisturbanceKind.class);
        for (int i = 0; i < kinds.size(); i++) {
            for (final String text : cells[LATENCY_COLUMN_COUNT + i].split(" ", -1)) {
                final long durationNs = number(text);
                if (durationNs > 0) {
                    disturbancesNs
                            .computeIfAbsent(kinds.get(i), kind -> new ArrayList<>())
                            .add(durationNs);
                }
            }
        }
        return new TimelineBin(
                number(cells[0]),
                number(cells[1]),
                number(cells[2]),
                number(cells[3]),
                number(cells[4]),
                disturbancesNs);
    }

    private static long number(final String text) throws CorruptLogException {
        boolean isNumber = !text.isEmpty() && text.length() <= MAX_DIGITS;
        for (int i = 0; i < text.length() && isNumber; i++) {
            isNumber = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        if (!isNumber) {
            throw new CorruptLogException("has a malformed line");
        }
        return Long.parseLong(text);
    }
}
