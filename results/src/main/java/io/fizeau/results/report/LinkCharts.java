package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricReaders;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.suite.Metrics;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Charts for impaired links: goodput versus loss, with model predictions. Stateless. */
final class LinkCharts {
    private static final double BITS_PER_MBIT = 1e6;

    private LinkCharts() {}

    /** Returns the random packet loss of a link in percent: 0 if it loses nothing, and NaN for other kinds of loss. */
    static double lossPercent(final RowKey key) {
        return key.link().lossPercent();
    }

    /** Returns the title of a scenario without one setting of its link. */
    static String titleWithout(final Scenario scenario, final String setting) {
        final String link = scenario.key().link().without(setting);
        return Phrases.joinNonEmpty(
                ", ", scenario.titleWithout(LinkParameter.NAME), link.isEmpty() ? "" : "link " + link);
    }

    static List<Chart> goodputCharts(final RunEvaluation evaluation, final Palette palette) {
        final Map<String, List<ScenarioMember>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            scenario.members().stream()
                    .filter(member -> lossPercent(member.key()) >= 0
                            && RowMetrics.find(member.row(), "goodput").isPresent())
                    .forEach(member -> groups.computeIfAbsent(
                                    titleWithout(scenario, LinkParameter.LOSS), title -> new ArrayList<>())
                            .add(member));
        }
        final List<Chart> charts = new ArrayList<>();
        groups.forEach((title, members) -> {
            final List<Double> losses = members.stream()
                    .map(member -> lossPercent(member.key()))
                    .distinct()
                    .sorted()
                    .toList();
            // One loss rate gives no curve.
            if (losses.size() > 1) {
                charts.add(goodputChart(evaluation, title, members, losses, palette));
            }
        });
        return charts;
    }

    private static Chart goodputChart(
            final RunEvaluation evaluation,
            final String title,
            final List<ScenarioMember> members,
            final List<Double> losses,
            final Palette palette) {
        // A logarithmic axis has no place for the link without loss.
        final boolean isLog = losses.get(0) > 0;
        final Map<String, List<ScenarioMember>> byName = members.stream()
                .sorted(Comparator.comparingDouble(member -> lossPercent(member.key())))
                .collect(Collectors.groupingBy(ScenarioMember::name, LinkedHashMap::new, Collectors.toList()));
        final List<ChartSeries> series = new ArrayList<>();
        final List<ChartSeries> models = new ArrayList<>();
        byName.forEach((name, rows) -> {
            final List<ChartPoint> measured = new ArrayList<>();
            final Map<String, List<ChartPoint>> predicted = new LinkedHashMap<>();
            for (final ScenarioMember member : rows) {
                final double loss = lossPercent(member.key());
                final double x = isLog ? loss : losses.indexOf(loss);
                measured.add(ChartPoint.of(x, evaluation, member, Metrics.GOODPUT));
                final String model = MetricReaders.modelName(member.row());
                if (!model.isEmpty()) {
                    predicted
                            .computeIfAbsent(model, key -> new ArrayList<>())
                            .add(ChartPoint.at(
                                            x,
                                            evaluation
                                                    .value(member, Metrics.MODEL_GOODPUT)
                                                    .value())
                                    .inRow(evaluation.rowIndex(member.key())));
                }
            }
            final String colour = palette.colour(name);
            series.add(new ChartSeries(name, colour, SeriesKind.MEASURED, measured).withMetric(Metrics.GOODPUT));
            predicted.forEach((model, points) ->
                    models.add(new ChartSeries(model + " model of " + name, colour, SeriesKind.MODEL, points)
                            .withMetric(Metrics.MODEL_GOODPUT)));
        });
        series.addAll(models);
        final double linkMbit = members.get(0).key().link().bitsPerSecond() / BITS_PER_MBIT;
        if (linkMbit > 0) {
            series.add(new ChartSeries(
                    "link rate",
                    Palette.NEUTRAL,
                    SeriesKind.REFERENCE,
                    List.of(ChartPoint.at(isLog ? losses.get(0) : 0, linkMbit))));
        }
        return new Chart(
                "goodput",
                Phrases.joinNonEmpty(", ", "Goodput vs. loss", title) + '.',
                "Payload rate at the receiver. Line: geometric mean over forks; band: min to max."
                        + (models.isEmpty()
                                ? ""
                                : " A model predicts its congestion control on that link, and ignores the link rate."),
                new ChartAxis("packet loss", AxisUnit.PERCENT, isLog ? AxisScale.LOG : AxisScale.NAMES),
                new ChartAxis("goodput", AxisUnit.MBIT, AxisScale.LOG),
                isLog
                        ? List.of()
                        : losses.stream().map(loss -> Csv.number(loss) + " %").toList(),
                series);
    }
}
