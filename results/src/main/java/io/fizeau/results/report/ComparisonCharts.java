package io.fizeau.results.report;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.table.AlignedTable.Cell;
import io.fizeau.results.table.AlignedTable.Line;
import io.fizeau.results.table.AlignedTable.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The charts of one scenario in several runs: each run's value, its own paired ratio, and its percentiles. No chart shows a ratio
 * between runs. Not thread-safe.
 */
final class ComparisonCharts {
    /** Up to this number, each run or side of a row has its own category. */
    private static final int MAX_GROUPS = 6;

    /** The number of sides that line styles can tell apart. */
    private static final int MAX_LINE_STYLES = 4;

    private final int sideCount;
    private final boolean isLabelled;
    private final Palette rowColours;
    private final Palette sideColours = new Palette(List.of());

    ComparisonCharts(final MultiRunEvaluation evaluation, final Palette rowColours) {
        this.rowColours = rowColours;
        sideCount = evaluation.sides().size();
        isLabelled = evaluation.runs().size() <= MAX_GROUPS;
    }

    /** Returns the values and, if the scenario has pairs, the ratios. */
    ChartGroup valuesAndRatios(final Section section) {
        final List<String> baselines = section.lines().stream()
                .flatMap(line -> line.pairedCells().stream())
                .map(Cell::baseline)
                .distinct()
                .toList();
        final List<String> categories = new ArrayList<>();
        final List<ChartSeries> values = new ArrayList<>();
        final List<ChartSeries> ratios = new ArrayList<>();
        for (final Line line : section.lines()) {
            for (final Cell cell : line.cells()) {
                final String category = Phrases.joinNonEmpty(", ", line.name(), group(cell));
                if (categories.isEmpty()
                        || !categories.get(categories.size() - 1).equals(category)) {
                    categories.add(category);
                }
                final int x = categories.size() - 1;
                final ChartPoint value = ChartPoint.of(
                                x, cell.value(), cell.validity().isValid(), "")
                        .times(ChartAxis.factor(section.metric()));
                if (cell.value().isPresent()) {
                    values.add(series(line, cell, value, cell.value().text()).withMetric(section.metric()));
                }
                final Optional<MetricComparison> paired =
                        cell.paired().filter(each -> RatioCharts.isPlausible(each.reportedRatio()));
                if (paired.isPresent() || cell.isBaseline()) {
                    final String outcome = paired.map(
                                    each -> each.outcomeText() + (baselines.size() > 1 ? " vs " + cell.baseline() : ""))
                            .orElse("baseline");
                    ratios.add(series(
                            line,
                            cell,
                            RatioCharts.ratio(x, paired, cell.validity().isValid()),
                            outcome));
                }
            }
        }
        final ChartAxis rows = new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES);
        final String title = title(section);
        final List<Chart> charts = new ArrayList<>();
        charts.add(new Chart(
                        "values",
                        title,
                        "Dot: the value of one run; bar: min to max over its forks.",
                        rows,
                        ChartAxis.of(section.metric(), AxisScale.fitting(values))
                                .withDirection(section.metric()),
                        categories,
                        values)
                .horizontal());
        if (!baselines.isEmpty()) {
            ratios.add(new ChartSeries("", Palette.NEUTRAL, SeriesKind.REFERENCE, List.of(ChartPoint.at(0, 1))));
            charts.add(new Chart(
                            "ratios",
                            title,
                            "Each run's ratio of " + section.metric().label()
                                    + " to its own baseline, with the confidence interval within that run.",
                            rows,
                            new ChartAxis(
                                    "ratio to " + (baselines.size() == 1 ? baselines.get(0) : "the baseline")
                                            + " in the same run",
                                    AxisUnit.RATIO,
                                    AxisScale.LOG),
                            categories,
                            ratios)
                    .horizontal());
        }
        return ChartGroup.of(ChartGroup.Display.PANELS, charts);
    }

    private static String title(final Section section) {
        return section.title().isEmpty() ? section.metric().label() : section.title();
    }

    /** Returns the run or side that has its own category in each row; empty if all runs share one. */
    private String group(final Cell cell) {
        return isLabelled
                ? cell.run().name()
                : sideCount <= MAX_GROUPS ? cell.run().side() : "";
    }

    private ChartSeries series(final Line line, final Cell cell, final ChartPoint point, final String note) {
        return new ChartSeries(
                "",
                sideCount <= MAX_GROUPS ? sideColours.colour(cell.run().side()) : rowColours.colour(line.name()),
                SeriesKind.POINTS,
                List.of(point.withNote(isLabelled ? note : "")));
    }

    /** Returns a curve for each run of each row. The sides of a row share its colour, unless it is the only row. */
    Chart percentiles(final Section section, final CurveCharts curves) {
        final boolean namesSides = sideCount <= MAX_LINE_STYLES;
        final List<ChartSeries> series = new ArrayList<>();
        for (final Line line : section.lines()) {
            for (final Cell cell : line.cells()) {
                final String side = cell.run().side();
                final String name = Phrases.joinNonEmpty(", ", line.name(), namesSides ? side : "");
                final String colour = namesSides && section.lines().size() == 1
                        ? sideColours.colour(side)
                        : rowColours.colour(line.name());
                cell.member().stream()
                        .flatMap(member -> curves.series(cell.run().run(), member.row(), name, colour))
                        .forEach(series::add);
            }
        }
        return CurveCharts.chart(section.title(), series);
    }
}
