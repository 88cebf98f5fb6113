package io.fizeau.results.report;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.table.RunTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The table of a scenario as two horizontal charts: {@code values}, with each row's value and forks, and {@code ratios}, a forest
 * plot of the ratios to the baseline. The order and the outcomes are those of the table. Stateless.
 */
final class RatioCharts {
    static final String INTRODUCTION = "A large mark is the value in the table, and a small dot is a fork.";

    private RatioCharts() {}

    /** Returns both charts of a scenario's lead metric, or only the values if no row has a ratio. */
    static ChartGroup of(final RunEvaluation evaluation, final Scenario scenario, final Palette palette) {
        final Metric metric = evaluation.leadMetric(scenario);
        final List<Map.Entry<ScenarioMember, String>> outcomes = new RunTable(evaluation).outcomes(scenario);
        final List<ScenarioMember> baselines = scenario.baselines();
        final boolean hasRatios = scenario.members().stream()
                .anyMatch(member -> comparison(evaluation, member, metric).isPresent());
        final List<ChartSeries> values = new ArrayList<>();
        final List<ChartSeries> ratios = new ArrayList<>();
        for (int x = 0; x < outcomes.size(); x++) {
            final ScenarioMember member = outcomes.get(x).getKey();
            final String outcome = outcomes.get(x).getValue();
            final String colour = palette.colour(member.name());
            final int row = evaluation.rowIndex(member.key());
            final Optional<MetricComparison> comparison = comparison(evaluation, member, metric);
            final boolean hasRatio = comparison.isPresent() || (hasRatios && baselines.contains(member));
            final MetricValue value = evaluation.value(member, metric);
            final ChartPoint point = ChartPoint.of(x, evaluation, member, metric)
                    .withNote(Phrases.joinNonEmpty(", ", value.text(), hasRatio ? "" : outcome));
            values.add(new ChartSeries("", colour, SeriesKind.EVENTS, forks(x, member, metric)).inRow(row));
            values.add(new ChartSeries("", colour, SeriesKind.POINTS, List.of(point)).withMetric(metric));
            if (hasRatio) {
                final ChartPoint ratio =
                        ratio(x, comparison, evaluation.validity(member).isValid());
                ratios.add(new ChartSeries("", colour, SeriesKind.POINTS, List.of(ratio.withNote(outcome))).inRow(row));
            }
        }
        final List<String> names =
                outcomes.stream().map(outcome -> outcome.getKey().name()).toList();
        final ChartAxis rows = new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES);
        final List<Chart> charts = new ArrayList<>();
        charts.add(new Chart(
                        "values",
                        scenario.fullTitle(),
                        INTRODUCTION,
                        rows,
                        ChartAxis.of(metric, AxisScale.fitting(values)).withDirection(metric),
                        names,
                        values)
                .horizontal());
        if (hasRatios) {
            final boolean hasIntervals = scenario.members().stream()
                    .flatMap(member -> comparison(evaluation, member, metric).stream())
                    .anyMatch(RatioCharts::hasInterval);
            ratios.add(new ChartSeries("", Palette.NEUTRAL, SeriesKind.REFERENCE, List.of(ChartPoint.at(0, 1))));
            charts.add(new Chart(
                            "ratios",
                            scenario.fullTitle(),
                            "The ratio of " + metric.label() + " to that of the baseline in the same run.",
                            rows,
                            new ChartAxis(
                                    "ratio to the baseline"
                                            + (hasIntervals
                                                    ? ", " + evaluation.intervalHeading(scenario.members())
                                                    : ""),
                                    AxisUnit.RATIO,
                                    AxisScale.LOG),
                            names,
                            ratios)
                    .horizontal());
        }
        return ChartGroup.of(ChartGroup.Display.PANELS, charts);
    }

    private static Optional<MetricComparison> comparison(
            final RunEvaluation evaluation, final ScenarioMember member, final Metric metric) {
        return evaluation.comparison(member, metric).filter(each -> isPlausible(each.reportedRatio()));
    }

    private static List<ChartPoint> forks(final int x, final ScenarioMember member, final Metric metric) {
        return member.row().successfulForks().stream()
                .mapToDouble(RowMetrics.read(member.row(), metric).forkMetric())
                .filter(Double::isFinite)
                .mapToObj(value -> ChartPoint.at(x, value).times(ChartAxis.factor(metric)))
                .toList();
    }

    /** The ratio of a baseline is 1. An interval that has no usable bounds is not drawn; the outcome has its text. */
    static ChartPoint ratio(final int x, final Optional<MetricComparison> comparison, final boolean isValid) {
        final double ratio = comparison.map(MetricComparison::reportedRatio).orElse(1.0);
        final PointKind kind = isValid ? PointKind.VALID : PointKind.INVALID;
        return comparison
                .filter(RatioCharts::hasInterval)
                .map(each -> new ChartPoint(
                        x, ratio, each.ratio().low(), each.ratio().high(), kind, ""))
                .orElseGet(() -> new ChartPoint(x, ratio, ratio, ratio, kind, ""));
    }

    private static boolean hasInterval(final MetricComparison comparison) {
        return comparison.verdict().isTested()
                && !comparison.intervalText().isEmpty()
                && isPlausible(comparison.ratio().low())
                && isPlausible(comparison.ratio().high());
    }

    /** Excludes the ratios of a damaged run, which a logarithmic axis cannot show. */
    static boolean isPlausible(final double ratio) {
        return ratio >= 1e-9 && ratio <= 1e18;
    }
}
