package io.fizeau.results.grid;

import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.suite.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares each value of each factor with a reference, in every setting of the other factors. Immutable.
 *
 * <p>The intervals hold together for all pairs of rows that differ in one factor (Bonferroni), because the reference is chosen from the
 * data. If no factor has an effect, at most 2% of the grids name one by a single ratio, and 2% by a mean. A tuning has no means,
 * which leaves 2.5% for a wrong winner.
 */
public final class Effects {
    /** The standard deviation between forks that is assumed for a row with only one, as a fraction. */
    public static final double ASSUMED_NOISE = 0.05;

    private static final double SIGNIFICANCE = 0.02;

    private final Metric metric;
    private final List<Factor> factors;
    private final List<Cell> cells;
    private final Noise noise;
    private final double pairAlpha;
    private final double meanAlpha;
    private final List<Effect> effects = new ArrayList<>();

    /**
     * Estimates the effects.
     *
     * @param references the reference of some factors, by name.
     * @param center the only row from which one factor is changed; empty for all rows.
     */
    Effects(
            final Metric metric,
            final List<Factor> factors,
            final List<Cell> cells,
            final boolean hasRounds,
            final Map<String, String> references,
            final Optional<Cell> center) {
        this.metric = metric;
        this.factors = factors;
        this.cells = cells;
        final List<Cell> usable = cells.stream().filter(Cell::isUsable).toList();
        this.noise = new Noise(usable, hasRounds);
        final double rowPairs = IntStream.range(0, factors.size())
                .boxed()
                .flatMap(factor -> bySetting(usable, factor).values().stream())
                .mapToDouble(setting -> pairCount(setting.size()))
                .sum();
        final double valuePairs = factors.stream()
                .mapToDouble(factor -> pairCount(factor.values().size()))
                .sum();
        this.pairAlpha = SIGNIFICANCE / Math.max(1, rowPairs);
        this.meanAlpha = center.isPresent() ? pairAlpha : SIGNIFICANCE / Math.max(1, valuePairs);
        for (int i = 0; i < factors.size(); i++) {
            final int factor = i;
            addEffects(
                    factor,
                    cells.stream()
                            .filter(cell -> center.isEmpty()
                                    || cell.setting(factor).equals(center.get().setting(factor)))
                            .toList(),
                    center.map(cell -> cell.levels().get(factor))
                            .or(() -> Optional.ofNullable(
                                    references.get(factors.get(factor).name()))));
        }
    }

    private static double pairCount(final int count) {
        return count * (count - 1.0) / 2;
    }

    private static Map<List<String>, List<Cell>> bySetting(final List<Cell> cells, final int factor) {
        return cells.stream().collect(Collectors.groupingBy(cell -> cell.setting(factor)));
    }

    /** Returns the effects of each factor in turn, from the best value to the worst. */
    public List<Effect> all() {
        return List.copyOf(effects);
    }

    /** Returns the factors, in the order of the values of a setting. */
    public List<Factor> factors() {
        return factors;
    }

    /** Returns the level of the interval of a {@linkplain Effect#uniform uniform} ratio, such as {@code 99.77% CI}. */
    public String intervalHeading() {
        return OutcomeText.level(meanAlpha) + " CI";
    }

    /** Returns whether a row has only one fork, and so the {@link #ASSUMED_NOISE}. */
    public boolean assumesNoise() {
        return cells.stream().anyMatch(cell -> cell.isUsable() && cell.forks().size() == 1);
    }

    /** The reference of a value is the first in the ranking that shares a setting with it. In a full grid, all have the same. */
    private void addEffects(final int factor, final List<Cell> compared, final Optional<String> reference) {
        final Map<String, Map<List<String>, Cell>> byValue = new LinkedHashMap<>();
        compared.forEach(cell -> byValue.computeIfAbsent(cell.levels().get(factor), _ -> new LinkedHashMap<>())
                .put(cell.setting(factor), cell));
        final List<String> ranking = rank(byValue, reference);
        final Map<List<String>, Integer> firstBySetting = new HashMap<>();
        final List<Effect> ofFactor = new ArrayList<>();
        for (int rank = 0; rank < ranking.size(); rank++) {
            final String value = ranking.get(rank);
            final Map<List<String>, Cell> own = byValue.getOrDefault(value, Map.of());
            own.entrySet().stream()
                    .filter(cell -> firstBySetting.containsKey(cell.getKey()))
                    .min(Comparator.comparing((Map.Entry<List<String>, Cell> cell) ->
                                    !cell.getValue().isUsable())
                            .thenComparing(cell -> firstBySetting.getOrDefault(cell.getKey(), 0)))
                    .map(cell -> firstBySetting.get(cell.getKey()))
                    .map(ranking::get)
                    .ifPresent(other ->
                            ofFactor.add(effect(factor, value, own, other, byValue.getOrDefault(other, Map.of()))));
            for (final Map.Entry<List<String>, Cell> cell : own.entrySet()) {
                if (cell.getValue().isUsable()) {
                    firstBySetting.putIfAbsent(cell.getKey(), rank);
                }
            }
        }
        // A value that shares no setting with another one must not vanish.
        final Set<String> named = ofFactor.stream()
                .flatMap(effect -> Stream.of(effect.value(), effect.reference()))
                .collect(Collectors.toSet());
        ranking.stream()
                .skip(1)
                .filter(value -> !named.isEmpty() && !named.contains(value))
                .forEach(value -> ofFactor.add(effect(
                        factor,
                        value,
                        byValue.getOrDefault(value, Map.of()),
                        ranking.getFirst(),
                        byValue.getOrDefault(ranking.getFirst(), Map.of()))));
        ofFactor.sort(Comparator.comparingDouble(Effect::loss));
        effects.addAll(ofFactor);
    }

    /** Puts the given reference first, then the values with the most results, and among those the nearest to the best of each setting. */
    private List<String> rank(final Map<String, Map<List<String>, Cell>> byValue, final Optional<String> reference) {
        final Map<List<String>, Double> lowestCosts = new HashMap<>();
        byValue.values()
                .forEach(own -> own.forEach((setting, cell) -> {
                    if (cell.isUsable()) {
                        lowestCosts.merge(setting, cell.cost(metric), Math::min);
                    }
                }));
        final Map<String, DoubleSummaryStatistics> losses = new LinkedHashMap<>();
        byValue.forEach((value, own) -> losses.put(
                value,
                own.entrySet().stream()
                        .filter(cell -> cell.getValue().isUsable())
                        .mapToDouble(
                                cell -> cell.getValue().cost(metric) - lowestCosts.getOrDefault(cell.getKey(), 0.0))
                        .summaryStatistics()));
        return losses.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<String, DoubleSummaryStatistics> value) ->
                                !reference.equals(Optional.of(value.getKey())))
                        .thenComparingLong(value -> -value.getValue().getCount())
                        .thenComparingDouble(value -> value.getValue().getSum()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private Effect effect(
            final int factor,
            final String value,
            final Map<List<String>, Cell> own,
            final String reference,
            final Map<List<String>, Cell> ofReference) {
        final Set<List<String>> settings = new LinkedHashSet<>(ofReference.keySet());
        settings.addAll(own.keySet());
        final List<Noise.Pair> pairs = new ArrayList<>();
        final List<Contrast> contrasts = new ArrayList<>();
        final List<Effect.Gap> gaps = new ArrayList<>();
        for (final List<String> setting : settings) {
            final Optional<Cell> cell = Optional.ofNullable(own.get(setting));
            final Optional<Cell> base = Optional.ofNullable(ofReference.get(setting));
            final String problem = cell.map(Cell::problem).orElse(Cell.NO_RESULT);
            final String baseProblem = base.map(Cell::problem).orElse(Cell.NO_RESULT);
            if (problem.isEmpty() && baseProblem.isEmpty()) {
                final Noise.Pair pair = new Noise.Pair(base.orElseThrow(), cell.orElseThrow());
                pairs.add(pair);
                contrasts.add(new Contrast(metric, setting, noise.ratio(List.of(pair), factor, pairAlpha), pairAlpha));
            } else if (problem.isEmpty() || baseProblem.isEmpty()) {
                gaps.add(new Effect.Gap(setting, problem.isEmpty(), problem + baseProblem));
            }
        }
        final Optional<Contrast> mean = pairs.isEmpty()
                ? Optional.empty()
                : Optional.of(new Contrast(metric, List.of(), noise.ratio(pairs, factor, meanAlpha), meanAlpha));
        return new Effect(factors.get(factor), value, reference, contrasts, mean, gaps);
    }
}
