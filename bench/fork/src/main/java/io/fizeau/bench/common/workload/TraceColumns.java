package io.fizeau.bench.common.workload;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The positions of a trace's columns, from 0.
 *
 * @param count the number of columns, with those that are not read.
 * @param timeDigits the decimal places of the time that make a nanosecond: 9 for seconds.
 * @param hasTimeUnit whether the heading names that unit.
 */
record TraceColumns(int time, int request, int response, int count, int timeDigits, boolean hasTimeUnit) {
    /** The columns of a trace without a header. */
    static final TraceColumns DEFAULT = new TraceColumns(0, 1, 2, 3, 9, false);

    private static final List<String> NAMES = List.of("time", "request", "response");

    /** For each of the names, the words of a heading that may mean it. A server's log also has durations and IDs. */
    private static final List<Pattern> HEADINGS = List.of(
            Pattern.compile("(?!.*\\b(req|resp|repl|upstream)).*(time|epoch|\\bts?\\b).*"),
            Pattern.compile("(?!.*(time|\\bid\\b)).*\\breq.*"),
            Pattern.compile("(?!.*(time|\\bid\\b|code|status)).*\\b(resp|repl).*"));

    /** For each of the names, the headings that mean it for certain: the name with its unit. */
    private static final List<Pattern> WITH_UNIT = List.of(
            Pattern.compile("time (in )?([num]?s|[num]?secs?|(nano|micro|milli)? ?seconds|nanos|micros|millis)"),
            Pattern.compile("request( size)?( in)?( bytes)?"),
            Pattern.compile("response( size)?( in)?( bytes)?"));

    /** The headings of a point in time, which precede those of a log's durations, such as {@code IdleTime}. */
    private static final Pattern TIMESTAMP = Pattern.compile("(time ?stamp|ts|epoch)\\b.*");

    /** The words for ns, us, ms and s. */
    private static final List<Pattern> TIME_UNITS = List.of(
            Pattern.compile("(\\b|time|stamp)(ns|nsecs?)\\b|nano"),
            Pattern.compile("(\\b|time|stamp)(us|usecs?)\\b|micro"),
            Pattern.compile("(\\b|time|stamp)(ms|msecs?)\\b|milli"),
            Pattern.compile("\\b(s|secs?|seconds)\\b"));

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
        final OptionalInt unit = IntStream.range(0, TIME_UNITS.size())
                .filter(i -> TIME_UNITS.get(i).matcher(words.get(columns[0])).find())
                .findFirst();
        return new TraceColumns(
                columns[0],
                columns[1],
                columns[2],
                header.size(),
                unit.isPresent() ? 3 * unit.getAsInt() : DEFAULT.timeDigits,
                unit.isPresent());
    }

    /** Returns the words of a heading in lower case, separated by spaces. */
    private static String words(final String heading) {
        return heading.replaceAll("[\u00b5\u03bc]", "u")
                .replaceAll("(?<=\\p{Ll})(?=\\p{Lu})|[^\\p{L}\\d]+", " ")
                .strip()
                .toLowerCase(Locale.ROOT);
    }

    /** Returns the column whose heading fits a role best, or -1 if none fits, or several fit equally well. */
    private static int find(final List<String> words, final int role) {
        final int[] matches = Stream.<Predicate<String>>of(
                        NAMES.get(role)::equals,
                        WITH_UNIT.get(role).asMatchPredicate(),
                        TIMESTAMP.asMatchPredicate().and(any -> role == 0),
                        HEADINGS.get(role).asMatchPredicate())
                .map(fits -> IntStream.range(0, words.size())
                        .filter(i -> fits.test(words.get(i)))
                        .toArray())
                .filter(columns -> columns.length > 0)
                .findFirst()
                .orElse(new int[0]);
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
