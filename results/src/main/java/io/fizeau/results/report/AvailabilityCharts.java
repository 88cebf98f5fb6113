package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.DisturbanceKind;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.ClusterMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The timelines of a cluster's availability around a fault, one chart per scenario. Stateless. */
final class AvailabilityCharts {
    private static final double NS_PER_MS = 1e6;
    private static final double PERCENT = 100;

    private AvailabilityCharts() {}

    /** Returns the charts; those of scenarios without a fault are not drawable. */
    static List<Chart> of(final RunEvaluation evaluation, final List<Scenario> scenarios, final Palette palette) {
        return scenarios.stream()
                .map(scenario -> chart(evaluation, scenario, palette))
                .toList();
    }

    private static Chart chart(final RunEvaluation evaluation, final Scenario scenario, final Palette palette) {
        final List<ChartSeries> series = new ArrayList<>();
        scenario.members()
                .forEach(member -> series.add(new ChartSeries(
                        member.name(),
                        palette.colour(member.name()),
                        SeriesKind.MEASURED,
                        points(member.row(), evaluation.validity(member).isValid()))));
        scenario.members().stream()
                .mapToDouble(member -> RowMetrics.value(member.row(), ClusterMetrics.FAULT_TIME)
                        .value())
                .filter(Double::isFinite)
                .findFirst()
                .ifPresent(faultNs -> series.add(new ChartSeries(
                        DisturbanceKind.FAULT.label(),
                        Palette.NEUTRAL,
                        SeriesKind.INTERVALS,
                        List.of(ChartPoint.at(0, Double.NaN), ChartPoint.at(faultNs / NS_PER_MS, Double.NaN)))));
        return new Chart(
                scenario.fullTitle() + ": availability.",
                "The commands that got a response within half an election timeout, by intended send time. The fault"
                        + " also hits the commands that are in flight at 0. Line: median over forks; band: min to max.",
                new ChartAxis("time since the fault began (ms)", AxisUnit.NUMBER, AxisScale.LINEAR),
                new ChartAxis("availability", AxisUnit.PERCENT, AxisScale.LINEAR),
                List.of(),
                series);
    }

    private static List<ChartPoint> points(final Row row, final boolean isValid) {
        final Map<Long, ChartPoint> pointsByOffsetNs = new TreeMap<>();
        for (final RowMetric bin : RowMetrics.of(row)) {
            ClusterMetrics.timelineOffsetNs(bin.id())
                    .ifPresent(offsetNs -> pointsByOffsetNs.put(
                            offsetNs,
                            ChartPoint.of(offsetNs / NS_PER_MS, RowMetrics.value(row, bin.metric()), isValid, "")
                                    .times(PERCENT)));
        }
        return List.copyOf(pointsByOffsetNs.values());
    }
}
