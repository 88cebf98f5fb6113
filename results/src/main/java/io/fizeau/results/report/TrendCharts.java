package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteChart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Charts of a metric against a numeric parameter, such as the message size or the packet loss. Not thread-safe, like its palette. */
final class TrendCharts {
    private static final String IMPAIR = "impair";

    private final RunEvaluation evaluation;
    private final Palette palette;

    TrendCharts(final RunEvaluation evaluation, final Palette palette) {
        this.evaluation = evaluation;
        this.palette = palette;
    }

    /** Returns the parameter that has the most numeric values in the scenarios. */
    static Optional<String> mostVariedParameter(final List<Scenario> scenarios) {
        return scenarios.stream()
                .flatMap(scenario -> scenario.labels().keySet().stream())
                .filter(parameter -> !parameter.isEmpty())
                .distinct()
                .max(Comparator.comparingInt(
                        parameter -> positions(scenarios, parameter).size()));
    }

    /** Returns the title of a scenario without what the axis of a parameter shows. */
    static String titleWithout(final Scenario scenario, final String parameter) {
        return switch (parameter) {
            case IMPAIR -> LinkCharts.titleWithout(scenario, LinkParameter.LOSS);
            case LinkParameter.QUEUE -> LinkCharts.titleWithout(scenario, parameter);
            default -> scenario.titleWithout(parameter);
        };
    }

    /**
     * Returns the chart of scenarios that differ only in its parameter, or empty unless that has several numeric values.
     *
     * @param subject the title up to the name of the parameter.
     */
    Optional<Chart> chart(final SuiteChart chart, final String subject, final List<Scenario> scenarios) {
        final String parameter = chart.parameter();
        final List<Double> positions = positions(scenarios, parameter);
        if (positions.size() < 2) {
            return Optional.empty();
        }
        final AxisScale scale = chart.linear() && !parameter.equals(LinkParameter.QUEUE)
                ? AxisScale.LINEAR
                : AxisScale.ofParameter(positions);
        final Map<String, Map<Double, ScenarioMember>> membersByName = new LinkedHashMap<>();
        for (final Scenario scenario : scenarios) {
            final double position = position(scenario, parameter);
            if (Double.isFinite(position)) {
                final double x = scale == AxisScale.NAMES ? positions.indexOf(position) : position;
                scenario.members()
                        .forEach(member -> membersByName
                                .computeIfAbsent(member.name(), name -> new TreeMap<>())
                                .put(x, member));
            }
        }
        final List<ChartSeries> series = new ArrayList<>();
        membersByName.forEach((name, members) -> series.addAll(series(chart, name, members)));
        return Optional.of(new Chart(
                chart.name(),
                subject + " vs. " + axisLabel(parameter) + '.',
                Phrases.joinNonEmpty(
                        " ", chart.description(), "Point: the value in the table; band: min to max over forks."),
                new ChartAxis(axisLabel(parameter), AxisUnit.NUMBER, scale),
                ChartAxis.of(chart, chart.linear() ? AxisScale.LINEAR : AxisScale.fitting(series)),
                scale == AxisScale.NAMES ? positions.stream().map(Csv::number).toList() : List.of(),
                series));
    }

    /** Returns the line of a row name, and that of its model if it has one. */
    private List<ChartSeries> series(
            final SuiteChart chart, final String name, final Map<Double, ScenarioMember> members) {
        final Metric model = chart.model();
        final List<ChartPoint> points = new ArrayList<>();
        final List<ChartPoint> predictions = new ArrayList<>();
        members.forEach((x, member) -> {
            points.add(ChartPoint.of(x, evaluation, member, chart.metric()));
            if (model != null) {
                predictions.add(ChartPoint.ofModel(x, evaluation, member, model));
            }
        });
        final String colour = palette.colour(name);
        final ChartSeries measured =
                new ChartSeries(name, colour, SeriesKind.MEASURED, points).withMetric(chart.metric());
        return model == null || predictions.stream().noneMatch(point -> Double.isFinite(point.y()))
                ? List.of(measured)
                : List.of(
                        measured,
                        new ChartSeries(name + ": model", colour, SeriesKind.MODEL, predictions).withMetric(model));
    }

    private static String axisLabel(final String parameter) {
        return switch (parameter) {
            case IMPAIR -> "packet loss (%)";
            case LinkParameter.QUEUE -> "queue size (KiB)";
            case "messageBytes" -> "message size (B)";
            case "rate" -> "offered rate (1/s)";
            default -> parameter;
        };
    }

    /** Returns the value of a parameter as a number, or NaN. */
    private static double position(final Scenario scenario, final String parameter) {
        return switch (parameter) {
            case IMPAIR -> LinkCharts.lossPercent(scenario.key());
            case LinkParameter.QUEUE -> scenario.key().link().queueBytes() / 1024;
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
}
