package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.EventTimeline;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The charts of an {@link EventTimeline}, one per scenario. Stateless. */
final class EventCharts {
    private static final double NS_PER_MS = 1e6;
    private static final double PERCENT = 100;

    private EventCharts() {}

    /** Returns the charts; those of scenarios without an event are not drawable. */
    static List<Chart> of(
            final EventTimeline timeline,
            final RunEvaluation evaluation,
            final List<Scenario> scenarios,
            final Palette palette) {
        return scenarios.stream()
                .map(scenario -> chart(timeline, evaluation, scenario, palette))
                .toList();
    }

    private static Chart chart(
            final EventTimeline timeline,
            final RunEvaluation evaluation,
            final Scenario scenario,
            final Palette palette) {
        final List<ChartSeries> series = new ArrayList<>();
        scenario.members()
                .forEach(member -> series.add(new ChartSeries(
                        member.name(),
                        palette.colour(member.name()),
                        SeriesKind.MEASURED,
                        points(member.row(), evaluation.validity(member).isValid()))));
        scenario.members().stream()
                .mapToDouble(member ->
                        RowMetrics.value(member.row(), timeline.eventDuration()).value())
                .filter(Double::isFinite)
                .findFirst()
                .ifPresent(durationNs -> series.add(new ChartSeries(
                        timeline.event(),
                        Palette.NEUTRAL,
                        SeriesKind.INTERVALS,
                        List.of(ChartPoint.at(0, Double.NaN), ChartPoint.at(durationNs / NS_PER_MS, Double.NaN)))));
        return new Chart(
                "events",
                scenario.fullTitle() + ": " + timeline.quantity() + '.',
                timeline.description() + " Line: median over forks; band: min to max.",
                new ChartAxis("time since the " + timeline.event() + " began (ms)", AxisUnit.NUMBER, AxisScale.LINEAR),
                new ChartAxis(timeline.quantity(), AxisUnit.PERCENT, AxisScale.LINEAR),
                List.of(),
                series);
    }

    private static List<ChartPoint> points(final Row row, final boolean isValid) {
        final Map<Long, ChartPoint> pointsByOffsetNs = new TreeMap<>();
        for (final RowMetric bin : RowMetrics.of(row)) {
            EventTimeline.offsetNs(bin.id())
                    .ifPresent(offsetNs -> pointsByOffsetNs.put(
                            offsetNs,
                            ChartPoint.of(offsetNs / NS_PER_MS, RowMetrics.value(row, bin.metric()), isValid, "")
                                    .times(PERCENT)));
        }
        return List.copyOf(pointsByOffsetNs.values());
    }
}
