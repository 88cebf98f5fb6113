package io.fizeau.results.grid;

import io.fizeau.results.compare.OutcomeText;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Puts an effect into words, such as {@code 13x to 760x faster from size=1000; 2.8x slower at size=10}. Stateless. */
public final class EffectText {
    private EffectText() {}

    /** Returns one ratio if it holds in every setting, and otherwise the range in each direction, and where a result is missing. */
    public static String of(final Effect effect, final List<Factor> factors) {
        final List<String> parts = new ArrayList<>(
                effect.uniform().map(all -> List.of(all.outcome())).orElseGet(() -> ranges(effect, factors)));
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

    /** Returns the range of all ratios of several values, given from the best to the worst. */
    public static String summary(final List<Effect> effects) {
        final List<Effect> compared =
                effects.stream().filter(effect -> !effect.pairs().isEmpty()).toList();
        final List<Contrast> pairs =
                compared.stream().flatMap(effect -> effect.pairs().stream()).toList();
        final long gapCount =
                effects.stream().mapToLong(effect -> effect.gaps().size()).sum();
        final boolean matters = compared.stream().anyMatch(Effect::matters);
        return Phrases.joinNonEmpty(
                "; ",
                pairs.isEmpty() ? "" : (matters ? "" : "unclear: ") + range(pairs),
                matters ? "last is " + compared.getLast().value() : "",
                gapCount == 0 ? "" : NumberFormats.pluralize(gapCount, "pair") + " without a result");
    }

    private static List<String> ranges(final Effect effect, final List<Factor> factors) {
        final List<String> parts = new ArrayList<>();
        final Set<List<String>> described = new HashSet<>();
        for (final List<Contrast> differences : Stream.of(effect.differences(1), effect.differences(-1))
                .filter(pairs -> !pairs.isEmpty())
                .sorted(Comparator.comparingInt(pairs -> -pairs.size()))
                .toList()) {
            parts.add(Phrases.joinNonEmpty(
                    " ", range(differences), SettingText.of(settings(differences), settings(effect.pairs()), factors)));
            described.addAll(settings(differences));
        }
        final List<Contrast> rest = effect.pairs().stream()
                .filter(pair -> !described.contains(pair.setting()))
                .toList();
        if (!rest.isEmpty()) {
            // Only these measured ratios are known, and not that the values are the same.
            parts.add((parts.isEmpty() ? "unclear: " : "otherwise unclear: ") + range(rest));
        }
        return parts;
    }

    private static List<List<String>> settings(final List<Contrast> pairs) {
        return pairs.stream().map(Contrast::setting).toList();
    }

    /** Returns the lowest and the highest ratio of at least one pair. */
    public static String range(final List<Contrast> pairs) {
        final DoubleSummaryStatistics ratios =
                pairs.stream().mapToDouble(pair -> pair.ratio().ratio()).summaryStatistics();
        return OutcomeText.changeRange(pairs.getFirst().metric(), ratios.getMin(), ratios.getMax());
    }
}
