package io.fizeau.results.grid;

import io.fizeau.results.compare.Verdict;
import io.fizeau.results.stats.RatioEstimate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * One record of the exported table of effects. Immutable.
 *
 * @param condition the other factors as {@code name=value;name=value}; empty if the ratio holds in all their settings.
 * @param confidence the level of the ratio's interval; NaN without a ratio.
 */
public record EffectRecord(
        Effect effect, String condition, RatioEstimate ratio, double confidence, Verdict verdict, String outcome) {
    /** The condition of the geometric mean of ratios that differ. It decides an effect that noise hides in each single pair. */
    private static final String MEAN = "mean";

    /** Returns a record for each uniform effect of a grid, for each pair and the mean of the others, and for each gap. */
    public static List<EffectRecord> allOf(final ParameterGrid grid) {
        final Effects effects = grid.effects();
        final List<EffectRecord> records = new ArrayList<>();
        for (final Effect effect : effects.all()) {
            final List<Contrast> contrasts = grid.center().isPresent()
                    ? effect.pairs()
                    : effect.uniform().map(List::of).orElse(effect.pairs());
            for (final Contrast contrast : contrasts) {
                records.add(new EffectRecord(
                        effect,
                        condition(effect, contrast.setting(), effects.factors()),
                        contrast.ratio(),
                        1 - contrast.alpha(),
                        contrast.verdict(),
                        contrast.outcome()));
            }
            effect.mean()
                    .filter(_ -> effect.uniform().isEmpty())
                    .ifPresent(mean -> records.add(new EffectRecord(
                            effect, MEAN, mean.ratio(), 1 - mean.alpha(), mean.verdict(), mean.outcome())));
            for (final Effect.Gap gap : effect.gaps()) {
                records.add(new EffectRecord(
                        effect,
                        condition(effect, gap.setting(), effects.factors()),
                        RatioEstimate.NONE,
                        Double.NaN,
                        gap.isOfReference() ? Verdict.NO_BASELINE : Verdict.MISSING,
                        gap.problem()));
            }
        }
        return records;
    }

    private static String condition(final Effect effect, final List<String> setting, final List<Factor> factors) {
        return IntStream.range(0, setting.size())
                .filter(i -> !factors.get(i).name().equals(effect.factor().name()))
                .mapToObj(i -> factors.get(i).name() + '=' + setting.get(i))
                .collect(Collectors.joining(";"));
    }
}
