package io.fizeau.results.validity;

import io.fizeau.results.document.LabeledText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A finding that a result shows, with the rows that have it. {@link #rank} chooses and orders these for every output. Immutable.
 *
 * @param finding that of the first row.
 * @param hasOtherValues whether the finding of another row has other numbers.
 */
public record RowNote<T>(Finding finding, List<T> rows, boolean hasOtherValues) {
    /**
     * Returns the notes of some rows, the most important first: the first reason of each invalid row, and then the warnings by their
     * category. Rows with the same reason share a note, and so do those whose warnings differ only in numbers. A changed wait
     * strategy is no note, because it occurs in every run on its host, and the table names the strategy.
     */
    public static <T> List<RowNote<T>> rank(final List<T> rows, final Function<T, Validity> validities) {
        final Map<List<Object>, List<Map.Entry<T, Finding>>> groups = new LinkedHashMap<>();
        for (final T row : rows) {
            final Validity validity = validities.apply(row);
            final Stream<Finding> warnings = validity.findings().stream()
                    .filter(finding -> !finding.invalidates() && !finding.kind().equals(FindingKind.WAIT_CHANGED));
            Stream.concat(validity.firstReason().stream(), warnings)
                    .forEach(finding -> groups.computeIfAbsent(key(finding), any -> new ArrayList<>())
                            .add(Map.entry(row, finding)));
        }
        return groups.values().stream()
                .map(RowNote::of)
                .sorted(Comparator.comparing((RowNote<T> note) -> !note.finding.invalidates())
                        .thenComparing(note -> note.finding.kind().category()))
                .toList();
    }

    private static List<Object> key(final Finding finding) {
        return List.of(
                finding.severity(),
                finding.kind(),
                finding.label(),
                finding.invalidates() ? finding.text() : finding.wording());
    }

    private static <T> RowNote<T> of(final List<Map.Entry<T, Finding>> group) {
        final Finding first = group.get(0).getValue();
        return new RowNote<>(
                first,
                group.stream().map(Map.Entry::getKey).toList(),
                group.stream().anyMatch(entry -> !entry.getValue().text().equals(first.text())));
    }

    /**
     * Returns the note as a line.
     *
     * @param names returns the name of some rows.
     */
    public LabeledText line(final Function<List<T>, String> names) {
        final String text = names.apply(rows) + ": " + finding.text();
        return finding.invalidates()
                ? new LabeledText("invalid", text)
                : new LabeledText(
                        "note",
                        text
                                + (hasOtherValues
                                        ? ". The numbers are those of " + names.apply(rows.subList(0, 1))
                                        : "")
                                + '.');
    }
}
