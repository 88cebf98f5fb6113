package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Document;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.LoadModel;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.table.RateOutcome;
import io.fizeau.results.table.SweepCurve;
import io.fizeau.results.table.SweepPoint;
import io.fizeau.results.table.SweepTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Charts of latency and throughput versus offered rate, from a sweep or an open loop at several rates. Stateless. */
final class LoadCharts {
    private static final String DESCRIPTION =
            "Latency is measured from the intended send time. Line: median over forks; band: min to"
                    + " max. Rates that were not sustained have no latency.";

    private LoadCharts() {}

    /** One transport at one rate. */
    private record LoadPoint(
            double offeredPerSecond,
            Summary sentPerSecond,
            Summary p50Ns,
            Summary p99Ns,
            Summary p999Ns,
            boolean valid,
            String note) {}

    /** Returns the charts of each scenario that was measured at two or more rates. */
    static List<Chart> of(final RunEvaluation evaluation) {
        final Run run = evaluation.run();
        final Map<String, Map<String, List<LoadPoint>>> groups =
                run.manifest().sweep().isPresent() ? ofSweep(run) : ofOpenLoop(evaluation);
        final List<Chart> charts = new ArrayList<>();
        groups.forEach((title, lines) -> {
            if (lines.values().stream().anyMatch(loads -> loads.size() > 1)) {
                charts.add(latency(title + ": p50 vs. load.", lines, LoadPoint::p50Ns));
                charts.add(latency(title + ": p99 vs. load.", lines, LoadPoint::p99Ns));
                charts.add(latency(title + ": p99.9 vs. load.", lines, LoadPoint::p999Ns));
                charts.add(throughput(title, lines));
            }
        });
        return charts;
    }

    private static Map<String, Map<String, List<LoadPoint>>> ofSweep(final Run run) {
        final Map<String, Map<String, List<LoadPoint>>> groups = new LinkedHashMap<>();
        for (final SweepCurve curve : SweepTable.of(run).curves()) {
            groups.computeIfAbsent(curve.scenario(), title -> new LinkedHashMap<>())
                    .put(
                            curve.name(),
                            curve.points().stream()
                                    .map(point -> load(curve, point))
                                    .toList());
        }
        return groups;
    }

    private static LoadPoint load(final SweepCurve curve, final SweepPoint point) {
        final boolean isSustained = point.outcome() == RateOutcome.PASS;
        return new LoadPoint(
                point.ratePerSecond(),
                point.achievedPerSecond(),
                point.p50Ns(),
                point.p99Ns(),
                point.p999Ns(),
                point.validity().isValid() && curve.setup().isValid(),
                isSustained ? "" : "sustained in " + point.sustained() + " of " + point.forks());
    }

    private static Map<String, Map<String, List<LoadPoint>>> ofOpenLoop(final RunEvaluation evaluation) {
        final Map<String, Map<String, List<LoadPoint>>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            final double rate = scenario.key().number("rate");
            if (scenario.suite().loop() == LoadModel.OPEN && Double.isFinite(rate)) {
                final String title =
                        Document.joinNonEmpty(", ", scenario.suite().title(), scenario.titleWithout("rate"));
                for (final ScenarioMember member : scenario.members()) {
                    groups.computeIfAbsent(title, key -> new LinkedHashMap<>())
                            .computeIfAbsent(member.name(), name -> new ArrayList<>())
                            .add(new LoadPoint(
                                    rate,
                                    evaluation.value(member, Metrics.SEND_RATE).forks(),
                                    evaluation.value(member, Metrics.P50).forks(),
                                    evaluation.value(member, Metrics.P99).forks(),
                                    evaluation.value(member, Metrics.P999).forks(),
                                    evaluation.validity(member).isValid(),
                                    ""));
                }
            }
        }
        return groups;
    }

    private static Chart latency(
            final String title, final Map<String, List<LoadPoint>> loads, final Function<LoadPoint, Summary> metric) {
        return new Chart(
                title,
                DESCRIPTION,
                offeredAxis(),
                new ChartAxis("raw latency", AxisUnit.TIME, AxisScale.LOG),
                List.of(),
                lines(loads, metric));
    }

    private static Chart throughput(final String title, final Map<String, List<LoadPoint>> loads) {
        final List<ChartSeries> lines = new ArrayList<>(lines(loads, LoadPoint::sentPerSecond));
        final List<ChartPoint> idealPoints = loads.values().stream()
                .flatMap(List::stream)
                .map(LoadPoint::offeredPerSecond)
                .distinct()
                .sorted()
                .map(rate -> new ChartPoint(rate, Summary.of(rate), true, ""))
                .toList();
        lines.add(new ChartSeries("offered rate", TransportColours.MODEL, SeriesKind.MODEL, idealPoints));
        return new Chart(
                title + ": achieved vs. offered rate.",
                "Points on the dotted line sustained the offered rate.",
                offeredAxis(),
                new ChartAxis("sent", AxisUnit.COUNT, AxisScale.LOG),
                List.of(),
                lines);
    }

    private static ChartAxis offeredAxis() {
        return new ChartAxis("offered", AxisUnit.COUNT, AxisScale.LOG);
    }

    private static ChartPoint mark(final LoadPoint load, final Summary metric) {
        final String uncertain = metric.isMedianUncertain() ? "uncertain: too few messages" : "";
        return new ChartPoint(
                load.offeredPerSecond(), metric, load.valid(), Document.joinNonEmpty("; ", load.note(), uncertain));
    }

    private static List<ChartSeries> lines(
            final Map<String, List<LoadPoint>> loads, final Function<LoadPoint, Summary> metric) {
        return loads.entrySet().stream()
                .map(line -> new ChartSeries(
                        line.getKey(),
                        TransportColours.of(line.getKey()),
                        SeriesKind.MEASURED,
                        line.getValue().stream()
                                .map(load -> mark(load, metric.apply(load)))
                                .toList()))
                .toList();
    }
}
