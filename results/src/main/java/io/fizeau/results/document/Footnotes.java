package io.fizeau.results.document;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbered footnotes for texts that do not fit in a cell. Equal texts share a number. Not thread-safe. */
public final class Footnotes {
    private final Map<String, Integer> numbers = new LinkedHashMap<>();

    /**
     * Returns the text of a validity cell: {@code yes} for a valid result, {@code NO [1]} for an invalid one, or
     * {@code yes [2]} for a valid one with warnings. Registers the reasons and warnings as footnotes.
     */
    public String validity(final List<String> reasons, final List<String> warnings) {
        return (reasons.isEmpty() ? "yes" : "NO") + references(Stream.concat(reasons.stream(), warnings.stream()));
    }

    /**
     * Registers the footnotes and returns the suffix that refers to them, such as {@code  [1,2]}; empty if there
     * are none.
     */
    public String references(final Stream<String> footnotes) {
        final String numbers =
                footnotes.map(this::number).sorted().map(String::valueOf).collect(Collectors.joining(","));
        return numbers.isEmpty() ? "" : " [" + numbers + ']';
    }

    private int number(final String text) {
        return numbers.computeIfAbsent(text, key -> numbers.size() + 1);
    }

    /** Returns the numbered footnotes in order. */
    public List<String> lines() {
        final List<String> lines = new ArrayList<>();
        numbers.forEach((text, number) -> lines.add("[" + number + "] " + text));
        return lines;
    }
}
