package io.fizeau.results.document;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of text with a short label, such as {@code machine}. Consecutive lines with the same label show it only
 * once.
 */
public record LabeledText(String label, String text) {
    private static final int MAX_BENCHMARK_NAMES = 3;

    /** Returns a labeled line for each non-empty text. */
    public static Stream<LabeledText> of(final String label, final List<String> texts) {
        return texts.stream().filter(text -> !text.isEmpty()).map(text -> new LabeledText(label, text));
    }

    /**
     * Groups subjects by reason and returns one line per reason, such as {@code udp, uds: unavailable}.
     *
     * @param reasons pairs of subject and reason.
     */
    public static List<LabeledText> byReason(final String label, final Stream<Map.Entry<String, String>> reasons) {
        return byReason(label, reasons, subjects -> String.join(", ", subjects));
    }

    /** Like {@link #byReason}, but only counts the benchmarks of a reason if they would fill several lines. */
    public static List<LabeledText> benchmarksByReason(
            final String label, final Stream<Map.Entry<String, String>> reasons) {
        return byReason(
                label,
                reasons,
                names -> names.size() > MAX_BENCHMARK_NAMES ? names.size() + " benchmarks" : String.join(", ", names));
    }

    private static List<LabeledText> byReason(
            final String label,
            final Stream<Map.Entry<String, String>> reasons,
            final Function<List<String>, String> subjectsText) {
        return reasons
                .collect(Collectors.groupingBy(
                        Map.Entry::getValue,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getKey, Collectors.toList())))
                .entrySet()
                .stream()
                .map(group -> new LabeledText(label, subjectsText.apply(group.getValue()) + ": " + group.getKey()))
                .toList();
    }
}
