package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.results.suite.EventTimeline;
import io.fizeau.results.suite.StepMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Charts of the latency during one period of an offered rate with steps, above that rate. Stateless. */
final class StepCharts {
    private static final double NS_PER_SECOND = 1e9;

    /** A series has one point per x value, so an edge of the rate takes this long. */
    private static final double EDGE_SECONDS = 1e-3;

    private static final ChartAxis TIME = new ChartAxis("intended send time (s)", AxisUnit.NUMBER, AxisScale.LINEAR);

    private StepCharts() {}

    /** Returns a chart for each scenario with steps. */
    static List<Chart> of(final RunEvaluation evaluation, final Palette palette) {
        return evaluation.scenarios().stream()
                .flatMap(scenario -> OfferedRate.stepsOf(scenario.key().params())
                        .map(rate -> latencies(evaluation, scenario, palette).above(rate(scenario, rate)))
                        .stream())
                .filter(Chart::isDrawable)
                .toList();
    }

    private static Chart latencies(final RunEvaluation evaluation, final Scenario scenario, final Palette palette) {
        final List<ChartSeries> series = new ArrayList<>();
        for (final ScenarioMember member : scenario.members()) {
            final List<RowMetric> metrics = RowMetrics.of(member.row());
            final boolean isValid = evaluation.validity(member).isValid();
            for (final String percentile : StepMetrics.CHARTED_PERCENTILES) {
                final Map<Long, ChartPoint> pointsByOffsetNs = new TreeMap<>();
                for (final RowMetric metric : metrics) {
                    EventTimeline.offsetNs(percentile, metric.id())
                            .ifPresent(offsetNs -> pointsByOffsetNs.put(
                                    offsetNs,
                                    ChartPoint.of(
                                            offsetNs / NS_PER_SECOND,
                                            RowMetrics.value(member.row(), metric.metric()),
                                            isValid,
                                            "")));
                }
                series.add(new ChartSeries(
                                member.name() + ' ' + percentile,
                                palette.colour(member.name()),
                                SeriesKind.MEASURED,
                                List.copyOf(pointsByOffsetNs.values()))
                        .inRow(evaluation.rowIndex(member.key())));
            }
        }
        return new Chart(
                "steps",
                scenario.fullTitle() + ": latency over time.",
                "One period, from the start of the surge. Line: median over forks; band: min to max.",
                TIME,
                new ChartAxis("latency", AxisUnit.TIME, AxisScale.LOG),
                List.of(),
                series);
    }

    private static Chart rate(final Scenario scenario, final OfferedRate rate) {
        final List<ChartPoint> points = new ArrayList<>();
        long timeNs = 0;
        for (final int index : rate.measuredOrder()) {
            final OfferedRate.Step step = rate.steps().get(index);
            points.add(ChartPoint.at(timeNs / NS_PER_SECOND, step.ratePerSecond()));
            timeNs += step.durationNs();
            points.add(ChartPoint.at(timeNs / NS_PER_SECOND - EDGE_SECONDS, step.ratePerSecond()));
        }
        return new Chart(
                "steps",
                scenario.fullTitle() + ": offered rate over time.",
                "",
                TIME,
                new ChartAxis("offered rate", AxisUnit.COUNT, AxisScale.LINEAR, List.of(0.0)),
                List.of(),
                List.of(new ChartSeries("offered rate", Palette.NEUTRAL, SeriesKind.AREA, points)));
    }
}
