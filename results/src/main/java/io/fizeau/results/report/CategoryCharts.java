package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.suite.ChartMetric;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteChart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The forms of a {@link SuiteChart} that have categories. Not thread-safe, like its palette. */
final class CategoryCharts {
    /** The fraction of a category that its marks share. The rest separates it from the next. */
    private static final double WIDTH = 0.8;

    private final RunEvaluation evaluation;
    private final Palette palette;

    CategoryCharts(final RunEvaluation evaluation, final Palette palette) {
        this.evaluation = evaluation;
        this.palette = palette;
    }

    /** Returns a point for each row and a tick for its model. Several scenarios differ in colour; the rows of one do. */
    Chart points(final SuiteChart chart, final String title, final List<Scenario> scenarios) {
        final Metric metric = chart.metric();
        final Metric model = chart.model();
        final Map<String, Integer> categories = new LinkedHashMap<>();
        final List<ChartSeries> series = new ArrayList<>();
        final List<ChartPoint> predictions = new ArrayList<>();
        for (int i = 0; i < scenarios.size(); i++) {
            final Scenario scenario = scenarios.get(i);
            final List<ChartPoint> points = new ArrayList<>();
            for (final ScenarioMember member : scenario.members()) {
                final double x =
                        categories.computeIfAbsent(member.name(), name -> categories.size()) + offset(i, scenarios);
                final ChartPoint point = ChartPoint.of(x, evaluation, member, metric)
                        .withNote(evaluation.value(member, metric).text());
                if (scenarios.size() == 1) {
                    series.add(series("", palette.colour(member.name()), SeriesKind.POINTS, metric, List.of(point)));
                } else {
                    points.add(point);
                }
                if (model != null) {
                    predictions.add(ChartPoint.ofModel(x, evaluation, member, model));
                }
            }
            final String label = scenario.labels().getOrDefault(chart.parameter(), "");
            series.add(series(label, palette.colour(label), SeriesKind.POINTS, metric, points));
        }
        if (model != null) {
            series.add(series("model", Palette.NEUTRAL, SeriesKind.MODEL, model, predictions));
        }
        return chart(
                chart,
                title,
                "Dot: the value in the table; error bar: min to max over forks.",
                List.copyOf(categories.keySet()),
                series,
                chart.linear() ? AxisScale.LINEAR : AxisScale.fitting(series));
    }

    /** Returns a line for each row, whose categories are the metrics. */
    Chart lines(final SuiteChart chart, final String title, final Scenario scenario) {
        final List<ChartMetric> metrics = chart.metrics().stream()
                .filter(metric -> scenario.members().stream()
                        .anyMatch(member -> value(member, metric).isPresent()))
                .toList();
        final List<ChartSeries> series = scenario.members().stream()
                .map(member -> new ChartSeries(
                        member.name(),
                        palette.colour(member.name()),
                        SeriesKind.MEASURED,
                        IntStream.range(0, metrics.size())
                                .mapToObj(x -> ChartPoint.of(
                                        x, evaluation, member, metrics.get(x).metric()))
                                .toList()))
                .toList();
        return new Chart(
                chart.name(),
                title,
                Phrases.joinNonEmpty(
                        " ", chart.description(), "Point: the value in the table; band: min to max over forks."),
                new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES),
                ChartAxis.of(chart, AxisScale.fitting(series)),
                metrics.stream().map(ChartMetric::label).toList(),
                series);
    }

    /** Returns a bar for each row and metric, with its value. A row's last bar also notes the values that it lacks. */
    Chart bars(final SuiteChart chart, final String title, final Scenario scenario) {
        final List<ChartMetric> metrics = chart.metrics();
        final List<ChartSeries> series = new ArrayList<>();
        for (int i = 0; i < metrics.size(); i++) {
            final ChartMetric bar = metrics.get(i);
            final List<ChartPoint> points = new ArrayList<>();
            for (int x = 0; x < scenario.members().size(); x++) {
                final ScenarioMember member = scenario.members().get(x);
                final String missing = isLast(i, metrics, member) ? missingText(metrics, member) : "";
                points.add(ChartPoint.of(x + offset(i, metrics), evaluation, member, bar.metric())
                        .withNote(Phrases.joinNonEmpty("; ", value(member, bar).text(), missing)));
            }
            series.add(series(bar.label(), palette.colour(bar.label()), SeriesKind.BARS, bar.metric(), points));
        }
        return chart(chart, title, "", names(scenario), series, AxisScale.LINEAR);
    }

    /** Returns a bar for each row. Its last segment notes the values of all, and the chart's note. */
    Chart stackedBars(final SuiteChart chart, final String title, final Scenario scenario) {
        final List<ChartMetric> metrics = chart.metrics();
        final List<ChartSeries> series = new ArrayList<>();
        for (int i = 0; i < metrics.size(); i++) {
            final ChartMetric segment = metrics.get(i);
            final List<ChartPoint> points = new ArrayList<>();
            for (int x = 0; x < scenario.members().size(); x++) {
                final ScenarioMember member = scenario.members().get(x);
                points.add(ChartPoint.of(x, evaluation, member, segment.metric())
                        .withNote(isLast(i, metrics, member) ? stackText(chart, member) : ""));
            }
            series.add(series(
                    segment.label(), palette.colour(segment.label()), SeriesKind.BARS, segment.metric(), points));
        }
        return chart(chart, title, "", names(scenario), series, AxisScale.LINEAR);
    }

    private String stackText(final SuiteChart chart, final ScenarioMember member) {
        return Phrases.joinNonEmpty(
                "; ",
                chart.metrics().stream()
                        .map(segment -> value(member, segment).text())
                        .collect(Collectors.joining(" + ")),
                Stream.ofNullable(chart.note())
                        .filter(note -> value(member, note).isPresent())
                        .map(note -> note.label() + ' ' + value(member, note).text())
                        .collect(Collectors.joining()),
                missingText(chart.metrics(), member));
    }

    private String missingText(final List<ChartMetric> metrics, final ScenarioMember member) {
        return metrics.stream()
                .filter(each ->
                        !each.missingText().isEmpty() && !value(member, each).isPresent())
                .map(each -> each.label() + ": " + each.missingText())
                .collect(Collectors.joining("; "));
    }

    /** Returns whether a row has none of the metrics after an index. */
    private boolean isLast(final int index, final List<ChartMetric> metrics, final ScenarioMember member) {
        return IntStream.range(index + 1, metrics.size())
                .noneMatch(later -> value(member, metrics.get(later)).isPresent());
    }

    private MetricValue value(final ScenarioMember member, final ChartMetric metric) {
        return evaluation.value(member, metric.metric());
    }

    /** Returns the distance of one of several marks from the middle of its category, rounded for a short JSON text. */
    private static double offset(final int index, final List<?> marks) {
        return Math.rint(1024 * WIDTH * ((index + 0.5) / marks.size() - 0.5)) / 1024;
    }

    private static List<String> names(final Scenario scenario) {
        return scenario.members().stream().map(ScenarioMember::name).toList();
    }

    /** Returns a series of the points that have a value. */
    private static ChartSeries series(
            final String name,
            final String colour,
            final SeriesKind kind,
            final Metric metric,
            final List<ChartPoint> points) {
        return new ChartSeries(
                        name,
                        colour,
                        kind,
                        points.stream()
                                .filter(point -> Double.isFinite(point.y()))
                                .sorted(Comparator.comparingDouble(ChartPoint::x))
                                .toList())
                .withMetric(metric);
    }

    private static Chart chart(
            final SuiteChart chart,
            final String title,
            final String marks,
            final List<String> names,
            final List<ChartSeries> series,
            final AxisScale scale) {
        return new Chart(
                        chart.name(),
                        title,
                        Phrases.joinNonEmpty(" ", chart.description(), marks),
                        new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES),
                        ChartAxis.of(chart, scale),
                        names,
                        series.stream().filter(line -> !line.points().isEmpty()).toList())
                .horizontal();
    }
}
