package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.grid.Contrast;
import io.fizeau.results.grid.Effect;
import io.fizeau.results.grid.Effects;
import io.fizeau.results.grid.ParameterGrid;
import io.fizeau.results.stats.RatioEstimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The effects of each grid as a forest plot. Stateless. */
final class EffectCharts {
    /** A chart of more values is unreadable, and the table has the largest. */
    private static final int MAX_VALUES = 60;

    private EffectCharts() {}

    static List<Chart> of(final RunEvaluation evaluation, final Palette palette) {
        return ParameterGrid.allOf(evaluation).stream()
                .flatMap(grid -> chart(grid, palette).stream())
                .toList();
    }

    private static Optional<Chart> chart(final ParameterGrid grid, final Palette palette) {
        final Effects effects = grid.effects();
        final List<String> names = new ArrayList<>();
        final List<ChartSeries> series = new ArrayList<>();
        for (final Effect effect : effects.all()) {
            final List<ChartPoint> points = new ArrayList<>(
                    List.of(ChartPoint.at(names.size(), 1).withNote(effect.matters() ? "best" : "reference")));
            names.add(effect.factor() + '=' + effect.best());
            for (int i = effect.losses().size() - 1; i >= 0; i--) {
                final Contrast loss = effect.losses().get(i);
                final RatioEstimate ratio = loss.ratio();
                final boolean hasInterval =
                        RatioCharts.isPlausible(ratio.low()) && RatioCharts.isPlausible(ratio.high());
                if (RatioCharts.isPlausible(ratio.ratio())) {
                    points.add(new ChartPoint(
                            names.size(),
                            ratio.ratio(),
                            hasInterval ? ratio.low() : ratio.ratio(),
                            hasInterval ? ratio.high() : ratio.ratio(),
                            PointKind.VALID,
                            loss.outcome()));
                    names.add(effect.factor() + '=' + loss.value());
                }
            }
            series.add(new ChartSeries("", palette.colour(effect.factor()), SeriesKind.POINTS, points));
        }
        if (names.isEmpty() || names.size() > MAX_VALUES) {
            return Optional.empty();
        }
        series.add(new ChartSeries("", Palette.NEUTRAL, SeriesKind.REFERENCE, List.of(ChartPoint.at(0, 1))));
        return Optional.of(new Chart(
                        "effects",
                        grid.title() + '.',
                        "The ratio of " + grid.metric().label()
                                + " to that with the best value, averaged over the other settings.",
                        new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES),
                        new ChartAxis(
                                "ratio to the best value, " + effects.intervalHeading(), AxisUnit.RATIO, AxisScale.LOG),
                        names,
                        series)
                .horizontal());
    }
}
