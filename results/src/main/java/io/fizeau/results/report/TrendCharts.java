package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Document;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.suite.Metric;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Charts of a suite's lead metric against the numeric parameter in which its scenarios differ most, such as the message size, the
 * load or the packet loss. Stateless.
 */
final class TrendCharts {
    private static final String IMPAIR = "impair";
    private static final double NS_PER_MS = 1e6;
    private static final double MIN_LOG_RANGE = 10;

    private TrendCharts() {}

    /** Returns a chart for each set of scenarios that differ only in that parameter. All scenarios belong to one suite. */
    static List<Chart> of(final RunEvaluation evaluation, final List<Scenario> scenarios, final Palette palette) {
        return scenarios.stream()
                .flatMap(scenario -> scenario.labels().keySet().stream())
                .distinct()
                .max(Comparator.comparingInt(
                        parameter -> positions(scenarios, parameter).size()))
                .stream()
                .flatMap(parameter -> scenarios.stream()
                        .filter(scenario -> Double.isFinite(position(scenario, parameter)))
                        .collect(Collectors.groupingBy(
                                scenario -> title(evaluation, scenario, parameter),
                                LinkedHashMap::new,
                                Collectors.toList()))
                        .entrySet()
                        .stream()
                        .filter(group -> positions(group.getValue(), parameter).size() > 1)
                        .map(group -> chart(evaluation, group.getKey(), group.getValue(), parameter, palette)))
                .toList();
    }

    private static String title(final RunEvaluation evaluation, final Scenario scenario, final String parameter) {
        return Document.joinNonEmpty(
                        ", ",
                        scenario.suite().title(),
                        parameter.equals(IMPAIR)
                                ? LinkCharts.titleWithoutLoss(scenario)
                                : scenario.titleWithout(parameter))
                + ": " + evaluation.leadMetric(scenario).label() + " vs. " + axisLabel(parameter) + '.';
    }

    private static String axisLabel(final String parameter) {
        return switch (parameter) {
            case IMPAIR -> "packet loss (%)";
            case "messageBytes" -> "message size (B)";
            case "rate" -> "offered rate (1/s)";
            default -> parameter;
        };
    }

    /** Returns the value of a parameter as a number, or NaN. */
    private static double position(final Scenario scenario, final String parameter) {
        return switch (parameter) {
            case IMPAIR -> LinkCharts.lossPercent(scenario.key());
            case "messageBytes" -> scenario.key().messageBytes();
            default -> scenario.key().number(parameter);
        };
    }

    private static List<Double> positions(final List<Scenario> scenarios, final String parameter) {
        return scenarios.stream()
                .map(scenario -> position(scenario, parameter))
                .filter(Double::isFinite)
                .distinct()
                .sorted()
                .toList();
    }

    private static Chart chart(
            final RunEvaluation evaluation,
            final String title,
            final List<Scenario> scenarios,
            final String parameter,
            final Palette palette) {
        final Metric metric = evaluation.leadMetric(scenarios.get(0));
        final List<Double> positions = positions(scenarios, parameter);
        // Such parameters usually grow geometrically, which only equal spacing can combine with 0.
        final AxisScale scale = positions.get(0) <= 0
                ? AxisScale.NAMES
                : positions.get(positions.size() - 1) / positions.get(0) >= MIN_LOG_RANGE
                        ? AxisScale.LOG
                        : AxisScale.LINEAR;
        final Map<String, Map<Double, ChartPoint>> pointsByName = new LinkedHashMap<>();
        for (final Scenario scenario : scenarios) {
            final double position = position(scenario, parameter);
            final double x = scale == AxisScale.NAMES ? positions.indexOf(position) : position;
            for (final ScenarioMember member : scenario.members()) {
                pointsByName
                        .computeIfAbsent(member.name(), name -> new TreeMap<>())
                        .put(
                                x,
                                point(
                                        x,
                                        evaluation.value(member, metric),
                                        evaluation.validity(member).isValid()));
            }
        }
        return new Chart(
                "trend",
                title,
                "Point: the value in the table; band: min to max over forks.",
                new ChartAxis(axisLabel(parameter), AxisUnit.NUMBER, scale),
                yAxis(metric),
                scale == AxisScale.NAMES ? positions.stream().map(Csv::number).toList() : List.of(),
                pointsByName.entrySet().stream()
                        .map(line -> new ChartSeries(
                                line.getKey(),
                                palette.colour(line.getKey()),
                                SeriesKind.MEASURED,
                                List.copyOf(line.getValue().values())))
                        .toList());
    }

    private static ChartPoint point(final double x, final MetricValue value, final boolean isValid) {
        return ChartPoint.of(x, value, isValid, "").times(value.metric().unit().equals("ms") ? NS_PER_MS : 1);
    }

    private static ChartAxis yAxis(final Metric metric) {
        return switch (metric.unit()) {
            case "ns", "ns/op", "ms" -> new ChartAxis(metric.label(), AxisUnit.TIME, AxisScale.LOG);
            case "1/s" -> new ChartAxis(metric.label(), AxisUnit.COUNT, AxisScale.LOG);
            default ->
                new ChartAxis(
                        Document.joinNonEmpty(", ", metric.label(), metric.unit()), AxisUnit.NUMBER, AxisScale.LOG);
        };
    }
}
