package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.suite.EventTimeline;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteChart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Charts of an {@link EventTimeline}. Not thread-safe, like its palette. */
final class EventCharts {
    private static final double NS_PER_MS = 1e6;
    private static final double PERCENT = 100;

    private final RunEvaluation evaluation;
    private final Palette palette;

    EventCharts(final RunEvaluation evaluation, final Palette palette) {
        this.evaluation = evaluation;
        this.palette = palette;
    }

    /** Returns a line for each row, with the event as a shaded range, and a marker for each row's outage. */
    Chart chart(final SuiteChart chart, final String title, final Scenario scenario) {
        final String event = chart.metrics().get(0).label();
        final List<ChartSeries> series = new ArrayList<>();
        scenario.members()
                .forEach(member -> series.add(new ChartSeries(
                                member.name(), palette.colour(member.name()), SeriesKind.MEASURED, points(member))
                        .coinciding()
                        .inRow(evaluation.rowIndex(member.key()))));
        final Metric outage = scenario.suite().primaryMetrics().get(0);
        final List<ChartSeries> markers = scenario.members().stream()
                .filter(member -> outage.unit().equals("ns")
                        && evaluation.value(member, outage).isPresent())
                .map(member -> marker(member, outage))
                .toList();
        series.addAll(markers);
        scenario.members().stream()
                .mapToDouble(
                        member -> RowMetrics.value(member.row(), chart.metric()).value())
                .filter(Double::isFinite)
                .findFirst()
                .ifPresent(durationNs -> series.add(new ChartSeries(
                        event,
                        Palette.NEUTRAL,
                        SeriesKind.INTERVALS,
                        List.of(ChartPoint.at(0, Double.NaN), ChartPoint.at(durationNs / NS_PER_MS, Double.NaN)))));
        return new Chart(
                chart.name(),
                title,
                Phrases.joinNonEmpty(
                        " ",
                        chart.description(),
                        "Line: median over forks; band: min to max.",
                        markers.isEmpty()
                                ? ""
                                : "Vertical line: the " + outage.label() + " in the table, counted from 0."),
                new ChartAxis("time since the " + event + " began (ms)", AxisUnit.NUMBER, AxisScale.LINEAR),
                new ChartAxis(chart.quantity(), AxisUnit.PERCENT, AxisScale.LINEAR, List.of(0.0, PERCENT)),
                List.of(),
                series);
    }

    /** A line cannot show the outage itself: it has coarse bins, and its fraction may allow for a deadline. */
    private ChartSeries marker(final ScenarioMember member, final Metric outage) {
        final MetricValue value = evaluation.value(member, outage);
        final double x = value.value() / NS_PER_MS;
        final String note = value.text() + (evaluation.validity(member).isValid() ? "" : ", INVALID");
        return new ChartSeries(
                        member.name(),
                        palette.colour(member.name()),
                        SeriesKind.MARKER,
                        List.of(ChartPoint.at(x, 0), ChartPoint.at(x, PERCENT).withNote(note)))
                .inRow(evaluation.rowIndex(member.key()));
    }

    private List<ChartPoint> points(final ScenarioMember member) {
        final boolean isValid = evaluation.validity(member).isValid();
        final Map<Long, ChartPoint> pointsByOffsetNs = new TreeMap<>();
        for (final RowMetric bin : RowMetrics.of(member.row())) {
            EventTimeline.offsetNs(bin.id())
                    .ifPresent(offsetNs -> pointsByOffsetNs.put(
                            offsetNs,
                            ChartPoint.of(
                                            offsetNs / NS_PER_MS,
                                            RowMetrics.value(member.row(), bin.metric()),
                                            isValid,
                                            "")
                                    .times(PERCENT)));
        }
        return List.copyOf(pointsByOffsetNs.values());
    }
}
