package io.fizeau.results.run;

import io.fizeau.results.suite.SuiteDescriptor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Names the rows that share a value as briefly as possible: by suite, by variant, by both, or one by one. Stateless. */
public final class RowGroups {
    private static final int MAX_NAMES = 4;

    private static final List<Function<Row, String>> NAMINGS = List.of(
            RowGroups::benchmark,
            row -> "variant " + row.key().variant(),
            row -> benchmark(row) + " of variant " + row.key().variant(),
            row -> row.key().toString());

    private RowGroups() {}

    /**
     * Returns the name of the rows with each value, such as {@code recovery, roundtrip}. The order of the rows has no effect.
     * The name is empty if all rows have that value.
     */
    public static <T> Map<T, String> byValue(final List<Row> rows, final Function<Row, T> value) {
        final Map<T, List<Row>> groups = rows.stream().collect(Collectors.groupingBy(value));
        final List<Map<String, Long>> rowCounts =
                NAMINGS.stream().map(naming -> count(rows, naming)).toList();
        final Map<T, String> names = new HashMap<>();
        groups.forEach((key, group) -> names.put(key, groups.size() == 1 ? "" : name(group, rowCounts)));
        return names;
    }

    /** Uses the first naming under which no row outside the group has one of the group's names. */
    private static String name(final List<Row> group, final List<Map<String, Long>> rowCounts) {
        Set<String> names = Set.of();
        for (int i = 0; i < NAMINGS.size(); i++) {
            final Map<String, Long> counts = count(group, NAMINGS.get(i));
            names = counts.keySet();
            if (rowCounts.get(i).entrySet().containsAll(counts.entrySet())) {
                break;
            }
        }
        final SortedSet<String> sorted = new TreeSet<>(names);
        return sorted.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
                + (sorted.size() > MAX_NAMES ? " and " + (sorted.size() - MAX_NAMES) + " more" : "");
    }

    private static Map<String, Long> count(final List<Row> rows, final Function<Row, String> naming) {
        return rows.stream().collect(Collectors.groupingBy(naming, Collectors.counting()));
    }

    private static String benchmark(final Row row) {
        return row.suite().map(SuiteDescriptor::label).orElse(row.key().simpleName());
    }
}
