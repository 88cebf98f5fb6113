package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Document;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Charts for impaired links: goodput versus loss, with model predictions. Stateless. */
final class LinkCharts {
    private static final String MODEL_PREFIX = "model:";

    private LinkCharts() {}

    /** Returns the random packet loss of a link in percent: 0 if it loses nothing, and NaN for other kinds of loss. */
    static double lossPercent(final RowKey key) {
        return LinkParameter.of(key).lossPercent();
    }

    /** Returns the title of a scenario without its random packet loss. */
    static String titleWithoutLoss(final Scenario scenario) {
        final String link = LinkParameter.of(scenario.key()).withoutLoss();
        return Document.joinNonEmpty(
                ", ", scenario.titleWithout(LinkParameter.NAME), link.isEmpty() ? "" : "link " + link);
    }

    static List<Chart> goodputCharts(final RunEvaluation evaluation, final Palette palette) {
        final Map<String, List<ScenarioMember>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            scenario.members().stream()
                    .filter(member -> lossPercent(member.key()) > 0
                            && RowMetrics.find(member.row(), "goodput").isPresent())
                    .forEach(member -> groups.computeIfAbsent(titleWithoutLoss(scenario), title -> new ArrayList<>())
                            .add(member));
        }
        // One loss rate gives no curve.
        groups.values()
                .removeIf(members -> members.stream()
                                .map(member -> lossPercent(member.key()))
                                .distinct()
                                .count()
                        < 2);
        final List<Chart> charts = new ArrayList<>();
        groups.forEach((title, members) -> charts.add(new Chart(
                "goodput",
                "Goodput vs. loss, " + title + '.',
                "Payload rate at the receiver. Line: geometric mean over forks; band: min to max."
                        + (modelSeries(members.stream().map(ScenarioMember::row).toList())
                                        .isEmpty()
                                ? ""
                                : " Dotted: the models' predictions for TCP's parameters on that link."),
                new ChartAxis("loss", AxisUnit.PERCENT, AxisScale.LOG),
                new ChartAxis("goodput", AxisUnit.MBIT, AxisScale.LOG),
                List.of(),
                goodputSeries(evaluation.run(), members, palette))));
        return charts;
    }

    private static List<ChartSeries> goodputSeries(
            final Run run, final List<ScenarioMember> members, final Palette palette) {
        final Map<String, List<Row>> byName = members.stream()
                .collect(Collectors.groupingBy(
                        ScenarioMember::name,
                        LinkedHashMap::new,
                        Collectors.mapping(ScenarioMember::row, Collectors.toList())));
        final List<ChartSeries> series = new ArrayList<>();
        byName.forEach((name, seriesRows) -> series.add(new ChartSeries(
                name,
                palette.colour(name),
                SeriesKind.MEASURED,
                seriesRows.stream()
                        .sorted(Comparator.comparingDouble(row -> lossPercent(row.key())))
                        .map(row -> ChartPoint.of(
                                lossPercent(row.key()), RowMetrics.value(row, Metrics.GOODPUT), isValid(run, row), ""))
                        .toList())));
        series.addAll(modelSeries(members.stream().map(ScenarioMember::row).toList()));
        return series;
    }

    /** Returns one series per model. Its band spans the rows that have the same loss rate but other parameters. */
    private static List<ChartSeries> modelSeries(final List<Row> rows) {
        final Map<String, Map<Double, List<Double>>> models = new TreeMap<>();
        for (final Row row : rows) {
            for (final RowMetric rowMetric : RowMetrics.of(row)) {
                if (rowMetric.id().startsWith(MODEL_PREFIX)) {
                    models.computeIfAbsent(rowMetric.id(), name -> new TreeMap<>())
                            .computeIfAbsent(lossPercent(row.key()), loss -> new ArrayList<>())
                            .add(RowMetrics.value(row, rowMetric.metric()).value());
                }
            }
        }
        final List<ChartSeries> series = new ArrayList<>();
        models.forEach((name, values) -> {
            final List<ChartPoint> points = new ArrayList<>();
            values.forEach((loss, predictions) -> points.add(ChartPoint.of(
                    loss,
                    MetricValue.of(
                            Metrics.MODEL_GOODPUT,
                            predictions.stream()
                                    .mapToDouble(Double::doubleValue)
                                    .toArray()),
                    true,
                    "")));
            series.add(new ChartSeries(
                    "model: " + name.substring(MODEL_PREFIX.length()), Palette.NEUTRAL, SeriesKind.MODEL, points));
        });
        return series;
    }

    private static boolean isValid(final Run run, final Row row) {
        return Validity.of(run, row).isValid();
    }
}
