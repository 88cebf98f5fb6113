package io.fizeau.results.grid;

import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts an effect into words, such as {@code 13x to 760x faster from size=1000; 2.8x slower at size=10}. Stateless. */
public final class EffectText {
    private EffectText() {}

    /** Returns one ratio if it holds in every setting, and otherwise the range in each direction, and where a result is missing. */
    public static String of(final Effect effect, final List<Factor> factors) {
        final List<String> parts = new ArrayList<>(effect.uniform()
                .map(all -> List.of(all.outcome()))
                .orElseGet(() ->
                        ranges(effect, pairs -> SettingText.of(settings(pairs), settings(effect.pairs()), factors))));
        final List<List<String>> settings = Stream.concat(
                        effect.pairs().stream().map(Contrast::setting),
                        effect.gaps().stream().map(Effect.Gap::setting))
                .toList();
        final Map<String, List<List<String>>> gaps = effect.gaps().stream()
                .collect(Collectors.groupingBy(
                        gap -> gap.problem() + (gap.isOfReference() ? " for " + effect.reference() : ""),
                        LinkedHashMap::new,
                        Collectors.mapping(Effect.Gap::setting, Collectors.toList())));
        gaps.forEach((problem, lacking) ->
                parts.add(Phrases.joinNonEmpty(" ", problem, SettingText.of(lacking, settings, factors))));
        return String.join("; ", parts);
    }

    /** Returns the effect without the settings. */
    public static String brief(final Effect effect) {
        return effect.uniform().map(Contrast::outcome).orElseGet(() -> String.join("; ", ranges(effect, _ -> "")));
    }

    /** Returns the largest difference of several values in each direction, with the value that has it. */
    public static String summary(final List<Effect> effects) {
        final List<Map.Entry<String, Contrast>> differences = effects.stream()
                .flatMap(effect -> Stream.concat(effect.differences(1).stream(), effect.differences(-1).stream())
                        .map(pair -> Map.entry(effect.value(), pair)))
                .sorted(Comparator.comparingDouble(
                        difference -> difference.getValue().loss()))
                .toList();
        final List<String> parts = new ArrayList<>();
        if (!differences.isEmpty()) {
            parts.add(Stream.of(differences.getFirst(), differences.getLast())
                    .map(end -> range(List.of(end.getValue())) + " (" + end.getKey() + ')')
                    .distinct()
                    .collect(Collectors.joining(" to ")));
        }
        rest(effects.stream().flatMap(EffectText::undecided).toList(), parts);
        final long gapCount =
                effects.stream().mapToLong(effect -> effect.gaps().size()).sum();
        if (gapCount > 0) {
            parts.add(NumberFormats.pluralize(gapCount, "pair") + " without a ratio");
        }
        return String.join("; ", parts);
    }

    private static List<String> ranges(final Effect effect, final Function<List<Contrast>, String> where) {
        final List<String> parts = Stream.of(effect.differences(1), effect.differences(-1))
                .filter(pairs -> !pairs.isEmpty())
                .sorted(Comparator.comparingInt(pairs -> -pairs.size()))
                .map(pairs -> Phrases.joinNonEmpty(" ", range(pairs), where.apply(pairs)))
                .collect(Collectors.toCollection(ArrayList::new));
        rest(undecided(effect).toList(), parts);
        return parts;
    }

    /** Returns the pairs that are not shown to differ. */
    private static Stream<Contrast> undecided(final Effect effect) {
        final Set<List<String>> described = new HashSet<>(settings(effect.differences(1)));
        described.addAll(settings(effect.differences(-1)));
        return effect.pairs().stream().filter(pair -> !described.contains(pair.setting()));
    }

    /** Adds a phrase for any such pairs. Unless each is shown to be the same, only their measured ratios are known. */
    private static void rest(final List<Contrast> pairs, final List<String> parts) {
        if (!pairs.isEmpty()) {
            parts.add((parts.isEmpty() ? "" : "otherwise ")
                    + (pairs.stream().allMatch(pair -> pair.verdict() == Verdict.EQUIVALENT)
                            ? pairs.getFirst().outcome()
                            : "unclear: " + range(pairs)));
        }
    }

    private static List<List<String>> settings(final List<Contrast> pairs) {
        return pairs.stream().map(Contrast::setting).toList();
    }

    /** Returns the lowest and the highest ratio of at least one pair. */
    private static String range(final List<Contrast> pairs) {
        final DoubleSummaryStatistics ratios =
                pairs.stream().mapToDouble(pair -> pair.ratio().ratio()).summaryStatistics();
        return OutcomeText.changeRange(pairs.getFirst().metric(), ratios.getMin(), ratios.getMax());
    }
}
