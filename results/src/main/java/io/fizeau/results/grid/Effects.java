package io.fizeau.results.grid;

import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.stats.FactorialModel;
import io.fizeau.results.stats.RatioEstimate;
import io.fizeau.results.suite.Metric;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The effects of the factors of a {@link ParameterGrid}. Immutable.
 *
 * <p>The intervals hold together for all pairs of values (Bonferroni), because the best and the worst are chosen from the data. If no
 * factor has an effect, at most 2% of the grids name one, and 0.5% an interaction. That leaves 2.5% for a wrong winner of a tuning.
 */
public final class Effects {
    private static final double EFFECT_SIGNIFICANCE = 0.02;
    private static final double INTERACTION_SIGNIFICANCE = 0.005;

    /** The most values of a factor that are checked for a setting in which they lose. */
    private static final int MAX_CHOICES = 8;

    private final Metric metric;
    private final List<String> factors;
    private final List<List<String>> values;
    private final FactorialModel model;
    private final double alpha;
    private final double interactionAlpha;
    private final List<Effect> effects;

    /** Estimates the effects, given the cells from which the model was fitted. */
    public Effects(
            final Metric metric,
            final List<String> factors,
            final Collection<List<String>> cells,
            final FactorialModel model) {
        this.metric = metric;
        this.factors = factors;
        this.model = model;
        this.values = IntStream.range(0, factors.size())
                .mapToObj(factor ->
                        cells.stream().map(cell -> cell.get(factor)).distinct().toList())
                .toList();
        final int valueCount = values.stream().mapToInt(List::size).sum();
        this.alpha = EFFECT_SIGNIFICANCE
                / Math.max(1, values.stream().mapToInt(Effects::pairCount).sum());
        this.interactionAlpha = INTERACTION_SIGNIFICANCE
                / Math.max(
                        1,
                        values.stream()
                                .mapToInt(own -> pairCount(own) * (valueCount - own.size()))
                                .sum());
        this.effects = IntStream.range(0, factors.size())
                .mapToObj(this::effect)
                .flatMap(Optional::stream)
                .sorted(Comparator.comparing((Effect effect) -> !effect.matters())
                        .thenComparingDouble(effect -> -effect.size().loss()))
                .toList();
    }

    private static int pairCount(final List<String> values) {
        return values.size() * (values.size() - 1) / 2;
    }

    /** Returns an effect for each factor that has two comparable values, the largest first. */
    public List<Effect> all() {
        return effects;
    }

    /** Returns the level of the intervals of the effects, such as {@code 99.77% CI}. */
    public String intervalHeading() {
        return OutcomeText.level(alpha) + " CI";
    }

    /** Returns whether the grid is large enough to show interactions, and small enough to search for them. */
    public boolean examinesInteractions() {
        return model.hasPairs() || factors.size() < 2;
    }

    /** Returns the values of an effect's factor that were never measured in the same setting as its best one. */
    public List<String> uncompared(final Effect effect) {
        final List<String> rest = new ArrayList<>(values.get(factors.indexOf(effect.factor())));
        rest.remove(effect.best());
        effect.losses().forEach(loss -> rest.remove(loss.value()));
        return rest;
    }

    private Optional<Effect> effect(final int factor) {
        String best = values.get(factor).get(0);
        // With missing cells, a value may be comparable only with a later best one.
        final Set<String> tried = new HashSet<>();
        while (tried.add(best)) {
            for (final String value : values.get(factor)) {
                best = contrast(factor, best, value).loss() < 0 ? value : best;
            }
        }
        final String reference = best;
        final List<Contrast> losses = values.get(factor).stream()
                .filter(value -> !value.equals(reference))
                .map(value -> contrast(factor, reference, value))
                .filter(contrast -> Double.isFinite(contrast.loss()))
                .sorted(Comparator.comparingDouble(contrast -> -contrast.loss()))
                .toList();
        if (losses.isEmpty()) {
            return Optional.empty();
        }
        final List<String> choices = new Effect(factors.get(factor), best, losses, Optional.empty()).choices();
        return Optional.of(new Effect(factors.get(factor), best, losses, interaction(factor, choices)));
    }

    private Contrast contrast(final int factor, final String reference, final String value) {
        final RatioEstimate ratio = model.ratio(factor, reference, value, cell -> true);
        return new Contrast(metric, factors.get(factor), reference, value, "", ratio.withConfidence(1 - alpha), alpha);
    }

    private Optional<Contrast> interaction(final int factor, final List<String> choices) {
        final List<Contrast> gains = new ArrayList<>();
        for (int other = 0; other < factors.size() && model.hasPairs(); other++) {
            for (final String setting : other == factor ? List.<String>of() : values.get(other)) {
                for (final String choice : choices.subList(0, Math.min(MAX_CHOICES, choices.size()))) {
                    gains.addAll(gains(factor, choice, other, setting));
                }
            }
        }
        return gains.stream().min(Comparator.comparingDouble(Contrast::loss));
    }

    /** Returns the values of a factor that are better than one of them, while another factor has a setting. */
    private List<Contrast> gains(final int factor, final String reference, final int other, final String setting) {
        final List<Contrast> gains = new ArrayList<>();
        for (final String value : values.get(factor)) {
            final RatioEstimate ratio = model.ratio(
                    factor, reference, value, cell -> cell.get(other).equals(setting));
            if (ratio.pValue() < interactionAlpha) {
                gains.add(new Contrast(
                        metric,
                        factors.get(factor),
                        reference,
                        value,
                        factors.get(other) + '=' + setting,
                        ratio.withConfidence(1 - interactionAlpha),
                        interactionAlpha));
            }
        }
        gains.removeIf(gain -> gain.verdict() != Verdict.BETTER);
        return gains;
    }
}
