package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.grid.Contrast;
import io.fizeau.results.grid.Effect;
import io.fizeau.results.grid.EffectText;
import io.fizeau.results.grid.Effects;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.stats.RatioEstimate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The effects of each grid as a forest plot. Stateless. */
final class EffectCharts {
    /** A chart of more values is unreadable. */
    private static final int MAX_VALUES = 60;

    private EffectCharts() {}

    static List<Chart> of(final RunEvaluation evaluation, final Palette palette) {
        return ParameterGrid.allOf(evaluation).stream()
                .flatMap(grid -> chart(grid, palette).stream())
                .toList();
    }

    /** The ratios between sizes would dwarf those between the choices, and the charts of the scores show them. */
    private static Optional<Chart> chart(final ParameterGrid grid, final Palette palette) {
        final Effects effects = grid.effects();
        final boolean hasChoice = effects.factors().stream().anyMatch(grid::isChoice);
        final List<Effect> drawable = grid.inOrder(effects).stream()
                .flatMap(List::stream)
                .filter(effect -> !hasChoice || grid.isChoice(effect.factor()))
                .filter(effect -> !effect.pairs().isEmpty()
                        && effect.pairs().stream()
                                .allMatch(pair ->
                                        RatioCharts.isPlausible(pair.ratio().ratio())))
                .toList();
        if (drawable.isEmpty()) {
            return Optional.empty();
        }
        final boolean hasRanges =
                drawable.stream().anyMatch(effect -> effect.pairs().size() > 1);
        final List<String> names = new ArrayList<>();
        final Map<String, List<ChartPoint>> pointsByFactor = new LinkedHashMap<>();
        for (final Effect effect : drawable.subList(0, Math.min(MAX_VALUES, drawable.size()))) {
            pointsByFactor
                    .computeIfAbsent(effect.factor().name(), _ -> new ArrayList<>())
                    .add(hasRanges ? withRange(names.size(), effect) : withInterval(names.size(), effect));
            names.add(effect.factor().label(effect.value()) + " vs " + effect.reference());
        }
        final List<ChartSeries> series = new ArrayList<>();
        pointsByFactor.forEach(
                (factor, points) -> series.add(new ChartSeries("", palette.colour(factor), SeriesKind.POINTS, points)));
        series.add(new ChartSeries("", Palette.NEUTRAL, SeriesKind.REFERENCE, List.of(ChartPoint.at(0, 1))));
        return Optional.of(new Chart(
                        "effects",
                        "Effects: " + grid.title() + '.',
                        "The ratio of " + grid.metric().label() + " between two values, with all else equal."
                                + (hasRanges
                                        ? " The bar covers all other settings, and the point is their median."
                                        : "")
                                + (names.size() < drawable.size()
                                        ? " The table has " + (drawable.size() - names.size()) + " more."
                                        : ""),
                        new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES),
                        new ChartAxis(
                                "ratio of " + grid.metric().label() + ", "
                                        + (hasRanges ? "range" : effects.intervalHeading()),
                                AxisUnit.RATIO,
                                AxisScale.LOG),
                        names,
                        series)
                .horizontal());
    }

    private static ChartPoint withRange(final int index, final Effect effect) {
        final double[] ratios = effect.pairs().stream()
                .mapToDouble(pair -> pair.ratio().ratio())
                .sorted()
                .toArray();
        return new ChartPoint(
                index,
                Math.sqrt(ratios[(ratios.length - 1) / 2] * ratios[ratios.length / 2]),
                ratios[0],
                ratios[ratios.length - 1],
                PointKind.VALID,
                EffectText.brief(effect));
    }

    private static ChartPoint withInterval(final int index, final Effect effect) {
        final Contrast contrast = effect.mean().orElseThrow();
        final RatioEstimate ratio = contrast.ratio();
        final boolean hasInterval = RatioCharts.isPlausible(ratio.low()) && RatioCharts.isPlausible(ratio.high());
        return new ChartPoint(
                index,
                ratio.ratio(),
                hasInterval ? ratio.low() : ratio.ratio(),
                hasInterval ? ratio.high() : ratio.ratio(),
                PointKind.VALID,
                contrast.outcome());
    }
}
