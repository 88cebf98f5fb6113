package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.ChartForm;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteChart;
import io.fizeau.results.suite.SuiteDescriptor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws the {@link SuiteChart}s of a suite, and the trend that every suite has. Not thread-safe, like its palette. */
final class SuiteCharts {
    private final RunEvaluation evaluation;
    private final TrendCharts trends;
    private final CategoryCharts categories;
    private final EventCharts events;

    SuiteCharts(final RunEvaluation evaluation, final Palette palette) {
        this.evaluation = evaluation;
        trends = new TrendCharts(evaluation, palette);
        categories = new CategoryCharts(evaluation, palette);
        events = new EventCharts(evaluation, palette);
    }

    /**
     * Returns the charts that a suite declares, followed by its lead metric against the numeric parameter in which its scenarios
     * differ most, unless a declared chart shows that.
     *
     * @param scenarios all scenarios of one suite; at least one.
     */
    List<Chart> of(final List<Scenario> scenarios) {
        final List<SuiteChart> declared = scenarios.get(0).suite().charts();
        final List<Chart> charts = new ArrayList<>();
        // A trend over the queue size replaces the bars of its scenarios.
        final boolean hasQueueTrend =
                declared.stream().anyMatch(chart -> chart.parameter().equals(LinkParameter.QUEUE));
        final List<Scenario> withBars =
                groupBy(scenarios, scenario -> TrendCharts.titleWithout(scenario, LinkParameter.QUEUE)).stream()
                        .filter(group -> group.size() == 1)
                        .flatMap(List::stream)
                        .toList();
        declared.forEach(chart -> draw(
                        chart, hasQueueTrend && chart.form() == ChartForm.STACKED_BARS ? withBars : scenarios)
                .forEach(charts::add));
        TrendCharts.mostVariedParameter(scenarios).ifPresent(parameter -> {
            for (final List<Scenario> group : groupBy(scenarios, evaluation::leadMetric)) {
                final SuiteChart trend = SuiteChart.trend(
                        "trend",
                        evaluation.leadMetric(group.get(0)).label(),
                        evaluation.leadMetric(group.get(0)),
                        parameter);
                if (declared.stream().noneMatch(chart -> showsTheSame(chart, trend))) {
                    draw(trend, scenarios).forEach(charts::add);
                }
            }
        });
        return charts;
    }

    /** Returns p99 and the bandwidth by message size, if the suite's table has them and {@link #of} does not show them. */
    List<Chart> furtherTrends(final List<Scenario> scenarios) {
        final SuiteDescriptor suite = scenarios.get(0).suite();
        return Stream.of(Metrics.P99, Metrics.BANDWIDTH)
                .filter(metric -> suite.primaryMetrics().contains(metric)
                        || suite.columns().stream()
                                .anyMatch(column -> column.metrics().contains(metric)))
                .filter(metric -> !metric.id()
                        .equals(evaluation.leadMetric(scenarios.get(0)).id()))
                .map(metric -> SuiteChart.trend("trend", metric.label(), metric, "messageBytes"))
                .filter(trend -> suite.charts().stream().noneMatch(chart -> showsTheSame(chart, trend)))
                .flatMap(trend -> draw(trend, scenarios))
                .toList();
    }

    private static boolean showsTheSame(final SuiteChart one, final SuiteChart other) {
        return one.parameter().equals(other.parameter())
                && one.metric().id().equals(other.metric().id());
    }

    private Stream<Chart> draw(final SuiteChart chart, final List<Scenario> scenarios) {
        final Function<Scenario, String> title = scenario -> chart.form() == ChartForm.TREND
                ? TrendCharts.titleWithout(scenario, chart.parameter())
                : scenario.titleWithout(chart.parameter());
        final Stream<List<Scenario>> groups =
                chart.parameter().isEmpty() ? scenarios.stream().map(List::of) : groupBy(scenarios, title).stream();
        return groups.filter(group -> chart.metrics().stream()
                        .limit(chart.form() == ChartForm.LINES ? 1 : SuiteChart.MAX_METRICS)
                        .allMatch(each -> members(group)
                                .anyMatch(member ->
                                        evaluation.value(member, each.metric()).isPresent())))
                .flatMap(group -> draw(chart, title.apply(group.get(0)), group).stream());
    }

    /** Draws scenarios that differ only in the chart's parameter, and share the rest of their title. */
    private Optional<Chart> draw(final SuiteChart chart, final String sharedTitle, final List<Scenario> group) {
        final Scenario first = group.get(0);
        final String title = Phrases.joinNonEmpty(", ", first.suite().title(), sharedTitle) + ": " + chart.quantity();
        final String fullTitle = first.fullTitle() + ": " + chart.quantity() + '.';
        return switch (chart.form()) {
            case TREND, POINTS -> {
                if (group.size() == 1) {
                    // Without a model, this would repeat the scenario's chart of values.
                    yield hasModel(chart, first)
                            ? Optional.of(categories.points(chart, fullTitle, group))
                            : Optional.empty();
                }
                yield chart.form() == ChartForm.TREND
                        ? trends.chart(chart, title, group)
                        : Optional.of(categories.points(chart, title + '.', group));
            }
            case LINES -> Optional.of(categories.lines(chart, fullTitle, first));
            case BARS -> Optional.of(categories.bars(chart, fullTitle, first));
            case STACKED_BARS -> Optional.of(categories.stackedBars(chart, fullTitle, first));
            case EVENT -> Optional.of(events.chart(chart, fullTitle, first));
        };
    }

    private boolean hasModel(final SuiteChart chart, final Scenario scenario) {
        return Stream.ofNullable(chart.model())
                .anyMatch(model -> scenario.members().stream()
                        .anyMatch(member -> evaluation.value(member, model).isPresent()));
    }

    private static Stream<ScenarioMember> members(final List<Scenario> scenarios) {
        return scenarios.stream().flatMap(scenario -> scenario.members().stream());
    }

    private static Collection<List<Scenario>> groupBy(final List<Scenario> scenarios, final Function<Scenario, ?> key) {
        return scenarios.stream()
                .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
                .values();
    }
}
