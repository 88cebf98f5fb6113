package io.fizeau.bench.common.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The positions of a trace's columns, from 0.
 *
 * @param count the number of columns, with those that are not read.
 * @param timeDigits the decimal places of the time that make a nanosecond: 9 for seconds.
 */
record TraceColumns(int time, int request, int response, int count, int timeDigits) {
    /** The columns of a trace without a header. */
    static final TraceColumns DEFAULT = new TraceColumns(0, 1, 2, 3, 9);

    private static final List<String> NAMES = List.of("time", "request", "response");

    /** For each of the names, the words of a heading that may mean it. A server's log also has durations and IDs. */
    private static final List<Pattern> HEADINGS = List.of(
            Pattern.compile("(?!.*\\b(req|resp|repl|upstream)).*(time|epoch|\\bts?\\b).*"),
            Pattern.compile("(?!.*(time|\\bid\\b)).*\\breq.*"),
            Pattern.compile("(?!.*(time|\\bid\\b|code|status)).*\\b(resp|repl).*"));

    /** The words for ns, us and ms. */
    private static final List<Pattern> TIME_UNITS = List.of(
            Pattern.compile("(\\b|time|stamp)(ns|nsecs?)\\b|nano"),
            Pattern.compile("(\\b|time|stamp)(us|usecs?)\\b|micro"),
            Pattern.compile("(\\b|time|stamp)(ms|msecs?)\\b|milli"));

    /** The {@code msec} of nginx is in seconds, despite its name. */
    private static final Pattern UNCLEAR_UNIT =
            Pattern.compile("^msec$|\\b(min|minutes?|hours?|days?|[kmg] ?i? ?b|[kmg]?bits?|(k|kilo|mega) ?bytes?)\\b");

    /** The words of a log's other numbers. */
    private static final Pattern NOT_A_SIZE =
            Pattern.compile("\\b(time|latency|duration|status|code|id|[num]?s|[num]?secs?|seconds)\\b");

    /** Returns whether a comment is a header: it has a short heading for the time, and at least two further ones. */
    static boolean areNamedBy(final List<String> comment) {
        final List<String> words = comment.stream().map(TraceColumns::words).toList();
        return words.size() >= NAMES.size()
                && words.stream().allMatch(heading -> heading.split(" ", -1).length <= 2)
                && find(words, 0) >= 0;
    }

    /**
     * Finds the columns by their headings. Three columns whose headings say nothing have the default order.
     *
     * @param error creates the exception for a header that is ambiguous.
     */
    static TraceColumns of(final List<String> header, final Function<String, RuntimeException> error) {
        final List<String> words = header.stream().map(TraceColumns::words).toList();
        // The index column of pandas has no heading.
        final List<Integer> named = IntStream.range(0, words.size())
                .filter(i -> !words.get(i).matches("|unnamed \\d+"))
                .boxed()
                .toList();
        final int[] columns =
                IntStream.range(0, NAMES.size()).map(role -> find(words, role)).toArray();
        if (named.size() == columns.length) {
            assignRemaining(columns, named);
        }
        for (int role = 0; role < columns.length; role++) {
            if (columns[role] < 0) {
                throw error.apply("the header does not tell which column is the " + NAMES.get(role)
                        + ": name the columns time, request and response");
            }
            final String heading = words.get(columns[role]);
            final String column = "the column " + TraceParser.quote(header.get(columns[role]));
            if (role == 0 && header.get(columns[role]).contains("\uFFFD")) {
                throw error.apply(column + " is not UTF-8, so its unit is unknown: name it as in time_us");
            }
            if (UNCLEAR_UNIT.matcher(heading).find()
                    || (role > 0 && NOT_A_SIZE.matcher(heading).find())) {
                throw error.apply(column
                        + (role == 0
                                ? " must be in seconds, ms, us or ns as in time_ms"
                                : " must be the " + NAMES.get(role) + " size in bytes")
                        + ": convert or rename it");
            }
        }
        final int unit = IntStream.range(0, TIME_UNITS.size())
                .filter(i -> TIME_UNITS.get(i).matcher(words.get(columns[0])).find())
                .findFirst()
                .orElse(TIME_UNITS.size());
        return new TraceColumns(columns[0], columns[1], columns[2], header.size(), 3 * unit);
    }

    /** Returns the words of a heading in lower case, separated by spaces. */
    private static String words(final String heading) {
        return heading.replaceAll("[\u00b5\u03bc]", "u")
                .replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[^\\p{L}\\d]+", " ")
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    /** Returns the only column with the exact name, or else the only one that may mean it, or else -1. */
    private static int find(final List<String> words, final int role) {
        final boolean hasExactName = words.contains(NAMES.get(role));
        final int[] matches = IntStream.range(0, words.size())
                .filter(i -> hasExactName
                        ? words.get(i).equals(NAMES.get(role))
                        : HEADINGS.get(role).matcher(words.get(i)).matches())
                .toArray();
        return matches.length == 1 && IntStream.range(0, role).noneMatch(other -> find(words, other) == matches[0])
                ? matches[0]
                : -1;
    }

    /** Assigns the other columns in order, if only one is left or the known ones are at their default positions. */
    private static void assignRemaining(final int[] columns, final List<Integer> named) {
        final List<Integer> remaining = new ArrayList<>(named);
        remaining.removeAll(IntStream.of(columns).boxed().toList());
        if (remaining.size() == 1
                || IntStream.range(0, columns.length)
                        .allMatch(role -> columns[role] < 0 || columns[role] == named.get(role))) {
            for (int role = 0; role < columns.length; role++) {
                columns[role] = columns[role] < 0 ? remaining.remove(0) : columns[role];
            }
        }
    }
}
