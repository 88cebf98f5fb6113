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
            Pattern.compile("\\b(ns|nsecs?)\\b|nano"),
            Pattern.compile("\\b(us|usecs?)\\b|micro"),
            Pattern.compile("\\b(ms|msecs?)\\b|milli"));

    /** The {@code msec} of nginx is in seconds, despite its name. */
    private static final Pattern UNCLEAR_UNIT =
            Pattern.compile("^msec$|\\b(min|minutes?|hours?|days?|[kmg] ?i? ?b|[kmg]?bits?|(k|kilo|mega) ?bytes?)\\b");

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
            if (UNCLEAR_UNIT.matcher(words.get(columns[role])).find()) {
                throw error.apply("the column " + TraceParser.quote(header.get(columns[role]))
                        + " must be in bytes, or in seconds, ms, us or ns as in time_ms: convert or rename it");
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
