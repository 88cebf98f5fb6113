package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.Run;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Charts of latency and throughput versus offered rate, from a sweep or an open loop at several rates. Stateless. */
final class LoadCharts {
    private static final String DESCRIPTION =
            "Latency is measured from the intended send time. Line: the table's value; band: min to"
                    + " max. At a rate that a fork did not sustain, the latency is a lower bound.";

    private LoadCharts() {}

    /** One transport at one rate. */
    private record LoadPoint(
            double offeredPerSecond,
            MetricValue sentPerSecond,
            MetricValue p50Ns,
            MetricValue p99Ns,
            MetricValue p999Ns,
            boolean isValid,
            boolean isUnsustained,
            String note,
            int row) {
        ChartPoint toChartPoint(final MetricValue value) {
            return ChartPoint.of(
                            offeredPerSecond,
                            value,
                            isValid && isUnsustained ? PointKind.UNSUSTAINED : PointKind.of(value, isValid),
                            note)
                    .inRow(row);
        }
    }

    /** Returns the charts of each scenario that was measured at two or more rates. */
    static List<Chart> of(final RunEvaluation evaluation, final Palette palette) {
        final Run run = evaluation.run();
        final Map<String, Map<String, List<LoadPoint>>> groups =
                run.manifest().sweep().isPresent() ? ofSweep(run) : ofOpenLoop(evaluation);
        final List<Chart> charts = new ArrayList<>();
        if (run.manifest().sweep().isPresent()) {
            SweepTable.of(run).curves().stream()
                    .collect(Collectors.groupingBy(SweepCurve::scenario, LinkedHashMap::new, Collectors.toList()))
                    .forEach((scenario, curves) -> charts.add(maxRateChart(scenario, curves, palette)));
        }
        groups.forEach((title, pointsBySeries) -> {
            if (pointsBySeries.values().stream().anyMatch(loadPoints -> loadPoints.size() > 1)) {
                charts.add(
                        latencyChart("load-p50", title + ": p50 vs. load.", pointsBySeries, LoadPoint::p50Ns, palette));
                charts.add(
                        latencyChart("load-p99", title + ": p99 vs. load.", pointsBySeries, LoadPoint::p99Ns, palette));
                charts.add(latencyChart(
                        "load-p99.9", title + ": p99.9 vs. load.", pointsBySeries, LoadPoint::p999Ns, palette));
                charts.add(throughputChart(title, pointsBySeries, palette));
            }
        });
        return charts;
    }

    private static Chart maxRateChart(final String scenario, final List<SweepCurve> curves, final Palette palette) {
        final List<ChartSeries> series = new ArrayList<>();
        for (final SweepCurve curve : curves) {
            final double sustained = curve.maxSustainedPerSecond();
            final double failed = curve.bracket().failedPerSecond();
            final double rate = sustained > 0 ? sustained : failed;
            final PointKind kind = !curve.setupValidity().isValid()
                    ? PointKind.INVALID
                    : sustained > 0 ? PointKind.VALID : PointKind.UNSUSTAINED;
            series.add(new ChartSeries(
                    "",
                    palette.colour(curve.name()),
                    SeriesKind.POINTS,
                    List.of(new ChartPoint(
                            series.size(), rate, rate, failed > rate ? failed : rate, kind, curve.maxRateSummary()))));
        }
        return new Chart(
                        "max-rate",
                        scenario + ": max sustainable rate.",
                        "Dot: the highest rate that all forks sustained. The bar extends to the lowest rate at which all failed.",
                        new ChartAxis("", AxisUnit.NUMBER, AxisScale.NAMES),
                        new ChartAxis("offered rate", AxisUnit.COUNT, AxisScale.LOG),
                        curves.stream().map(SweepCurve::name).toList(),
                        series)
                .horizontal();
    }

    private static Map<String, Map<String, List<LoadPoint>>> ofSweep(final Run run) {
        final Map<String, Map<String, List<LoadPoint>>> groups = new LinkedHashMap<>();
        for (final SweepCurve curve : SweepTable.of(run).curves()) {
            groups.computeIfAbsent(curve.scenario(), title -> new LinkedHashMap<>())
                    .put(
                            curve.name(),
                            curve.points().stream()
                                    .map(point -> toLoadPoint(run, curve, point))
                                    .toList());
        }
        return groups;
    }

    private static LoadPoint toLoadPoint(final Run run, final SweepCurve curve, final SweepPoint point) {
        final int row = IntStream.range(0, run.rows().size())
                .filter(i -> run.rows().get(i).key().number("rate") == point.ratePerSecond()
                        && curve.contains(run.rows().get(i)))
                .findFirst()
                .orElse(ChartPoint.NO_ROW);
        final boolean isSustained = point.outcome() == RateOutcome.PASS;
        return new LoadPoint(
                point.ratePerSecond(),
                point.achievedPerSecond(),
                point.p50Ns(),
                point.p99Ns(),
                point.p999Ns(),
                point.validity().isValid() && curve.setupValidity().isValid(),
                !isSustained,
                isSustained ? "" : "sustained in " + point.sustainedCount() + " of " + point.forkCount(),
                row);
    }

    private static Map<String, Map<String, List<LoadPoint>>> ofOpenLoop(final RunEvaluation evaluation) {
        final Map<String, Map<String, List<LoadPoint>>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            final double rate = scenario.key().number("rate");
            if (scenario.suite().loop() == LoadModel.OPEN && Double.isFinite(rate)) {
                final String title =
                        Phrases.joinNonEmpty(", ", scenario.suite().title(), scenario.titleWithout("rate"));
                for (final ScenarioMember member : scenario.members()) {
                    groups.computeIfAbsent(title, key -> new LinkedHashMap<>())
                            .computeIfAbsent(member.name(), name -> new ArrayList<>())
                            .add(new LoadPoint(
                                    rate,
                                    evaluation.value(member, Metrics.SEND_RATE),
                                    evaluation.value(member, Metrics.P50),
                                    evaluation.value(member, Metrics.P99),
                                    evaluation.value(member, Metrics.P999),
                                    evaluation.validity(member).isValid(),
                                    false,
                                    "",
                                    evaluation.rowIndex(member.key())));
                }
            }
        }
        return groups;
    }

    private static Chart latencyChart(
            final String name,
            final String title,
            final Map<String, List<LoadPoint>> loadPoints,
            final Function<LoadPoint, MetricValue> metric,
            final Palette palette) {
        return new Chart(
                name,
                title,
                DESCRIPTION,
                offeredAxis(),
                new ChartAxis("latency", AxisUnit.TIME, AxisScale.LOG),
                List.of(),
                toSeries(loadPoints, metric, palette));
    }

    private static Chart throughputChart(
            final String title, final Map<String, List<LoadPoint>> loadPoints, final Palette palette) {
        final List<ChartSeries> series = new ArrayList<>(toSeries(loadPoints, LoadPoint::sentPerSecond, palette));
        final List<ChartPoint> idealPoints = loadPoints.values().stream()
                .flatMap(List::stream)
                .map(LoadPoint::offeredPerSecond)
                .distinct()
                .sorted()
                .map(rate -> ChartPoint.at(rate, rate))
                .toList();
        series.add(new ChartSeries("offered rate", Palette.NEUTRAL, SeriesKind.MODEL, idealPoints));
        return new Chart(
                "achieved-rate",
                title + ": achieved vs. offered rate.",
                "Points on the dotted line sustained the offered rate.",
                offeredAxis(),
                new ChartAxis("sent", AxisUnit.COUNT, AxisScale.LOG),
                List.of(),
                series);
    }

    private static ChartAxis offeredAxis() {
        return new ChartAxis("offered", AxisUnit.COUNT, AxisScale.LOG);
    }

    private static List<ChartSeries> toSeries(
            final Map<String, List<LoadPoint>> loadPoints,
            final Function<LoadPoint, MetricValue> metric,
            final Palette palette) {
        return loadPoints.entrySet().stream()
                .filter(line -> !line.getValue().isEmpty())
                .map(line -> new ChartSeries(
                        line.getKey(),
                        palette.colour(line.getKey()),
                        SeriesKind.MEASURED,
                        metric.apply(line.getValue().get(0)).metric().id(),
                        line.getValue().stream()
                                .map(load -> load.toChartPoint(metric.apply(load)))
                                .toList(),
                        false))
                .toList();
    }
}
