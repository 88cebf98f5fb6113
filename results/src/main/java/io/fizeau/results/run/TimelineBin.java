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
 * @param disturbancesNs the duration of the longest disturbance of each kind that occurred.
 */
public record TimelineBin(
        long startEpochUs,
        long widthUs,
        long count,
        long meanNs,
        long maxNs,
        Map<DisturbanceKind, Long> disturbancesNs) {
    /** The end of a timeline's file name. */
    public static final String FILE_SUFFIX = "timeline.csv";

    private static final String LATENCY_COLUMNS = "startEpochUs,widthUs,count,meanNs,maxNs,";

    /** The first line of a timeline file. */
    public static final String CSV_HEADER = header(List.of(DisturbanceKind.values()));

    private static final int LATENCY_COLUMN_COUNT = 5;

    private static String header(final List<DisturbanceKind> kinds) {
        return kinds.stream().map(DisturbanceKind::column).collect(Collectors.joining(",", LATENCY_COLUMNS, ""));
    }

    /** Returns the line of a timeline file, without its terminator. */
    public String csvLine() {
        return Stream.concat(
                        Stream.of(startEpochUs, widthUs, count, meanNs, maxNs),
                        Stream.of(DisturbanceKind.values()).map(kind -> disturbancesNs.getOrDefault(kind, 0L)))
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
        if (!line.matches("\\d{1,18}(,\\d{1,18}){" + (LATENCY_COLUMN_COUNT + kinds.size() - 1) + '}')) {
            throw new CorruptLogException("has a malformed line");
        }
        final long[] values =
                Stream.of(line.split(",", -1)).mapToLong(Long::parseLong).toArray();
        final Map<DisturbanceKind, Long> disturbancesNs = new EnumMap<>(DisturbanceKind.class);
        for (int i = 0; i < kinds.size(); i++) {
            if (values[LATENCY_COLUMN_COUNT + i] > 0) {
                disturbancesNs.put(kinds.get(i), values[LATENCY_COLUMN_COUNT + i]);
            }
        }
        return new TimelineBin(values[0], values[1], values[2], values[3], values[4], disturbancesNs);
    }
}
