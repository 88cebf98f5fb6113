package io.fizeau.results.grid;

import io.fizeau.results.document.Phrases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Names some of the settings of a grid, as in {@code with tasks=few from permits=32}, or else counts them. Stateless. */
final class SettingText {
    private static final int MAX_LISTED_VALUES = 3;

    /** Conditions that other settings meet too say little. More of them are not worth their length, nor those that most others meet. */
    private static final int MAX_LOOSE_CONDITIONS = 1;

    /** The values to which a factor is limited, in words. */
    private record Condition(int factor, Set<String> values, String preposition, String text) {}

    private SettingText() {}

    /** Returns a phrase that selects {@code some} of {@code all} settings; empty if they are the same. */
    static String of(final List<List<String>> some, final List<List<String>> all, final List<Factor> factors) {
        final List<Condition> conditions = IntStream.range(0, factors.size())
                .mapToObj(index -> condition(index, factors.get(index), some, all))
                .flatMap(Optional::stream)
                .collect(Collectors.toCollection(ArrayList::new));
        final long count = count(all, conditions);
        for (final Condition condition : List.copyOf(conditions).reversed()) {
            final int index = conditions.indexOf(condition);
            conditions.remove(index);
            if (count(all, conditions) > count) {
                conditions.add(index, condition);
            }
        }
        final String text = conditions.stream()
                .collect(Collectors.groupingBy(
                        Condition::preposition,
                        LinkedHashMap::new,
                        Collectors.mapping(Condition::text, Collectors.joining(" and "))))
                .entrySet()
                .stream()
                .map(phrase -> phrase.getKey() + ' ' + phrase.getValue())
                .collect(Collectors.joining(" and "));
        if (count == some.size()) {
            return text;
        }
        return conditions.size() > MAX_LOOSE_CONDITIONS || count > 2L * some.size()
                ? share(some.size(), all.size())
                : Phrases.joinNonEmpty(" ", share(some.size(), count), text);
    }

    private static String share(final long count, final long total) {
        return "in " + count + " of " + total + " settings";
    }

    private static long count(final List<List<String>> settings, final List<Condition> conditions) {
        return settings.stream()
                .filter(setting -> conditions.stream()
                        .allMatch(condition -> condition.values().contains(setting.get(condition.factor()))))
                .count();
    }

    private static Optional<Condition> condition(
            final int index, final Factor factor, final List<List<String>> some, final List<List<String>> all) {
        final Set<String> used =
                some.stream().map(setting -> setting.get(index)).collect(Collectors.toSet());
        final Set<String> present =
                all.stream().map(setting -> setting.get(index)).collect(Collectors.toSet());
        if (used.size() == present.size()) {
            return Optional.empty();
        }
        final List<String> values =
                factor.values().stream().filter(present::contains).toList();
        final List<String> included = values.stream().filter(used::contains).toList();
        final List<String> excluded =
                values.stream().filter(value -> !used.contains(value)).toList();
        final int first = values.indexOf(included.getFirst());
        final int last = values.indexOf(included.getLast());
        final boolean isRange = last - first + 1 == included.size();
        if (factor.isNumeric() && included.size() > 1 && (isRange || included.size() > MAX_LISTED_VALUES)) {
            final List<String> range = values.subList(first, last + 1);
            return range.size() == values.size() ? Optional.empty() : Optional.of(range(index, factor, range, values));
        }
        final boolean isParameter = factor.kind() == Factor.Kind.PARAMETER;
        final String preposition = factor.isNumeric() ? "at" : isParameter ? "with" : "in";
        if (included.size() <= Math.min(MAX_LISTED_VALUES, excluded.size() + 1)) {
            return Optional.of(new Condition(index, used, preposition, factor.label(String.join(" or ", included))));
        }
        final String others =
                (isParameter ? factor.name() : factor.plural()) + " other than " + String.join(" or ", excluded);
        return Optional.of(new Condition(index, used, preposition, others))
                .filter(_ -> excluded.size() < MAX_LISTED_VALUES);
    }

    private static Condition range(
            final int index, final Factor factor, final List<String> range, final List<String> values) {
        if (range.getFirst().equals(values.getFirst())) {
            return new Condition(index, Set.copyOf(range), "up to", factor.label(range.getLast()));
        }
        final String end = range.getLast().equals(values.getLast()) ? "" : " to " + range.getLast();
        return new Condition(index, Set.copyOf(range), "from", factor.label(range.getFirst()) + end);
    }
}
