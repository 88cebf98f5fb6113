package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.document.Document;
import io.fizeau.results.report.Chart.Axis;
import io.fizeau.results.report.Chart.Line;
import io.fizeau.results.report.Chart.Mark;
import io.fizeau.results.report.RowGroup.Colours;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.Suite;
import io.fizeau.results.table.SweepTable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Latency and throughput against the offered rate, out of a sweep or of an open loop at several rates. Stateless. */
final class LoadCharts {
    private static final String ABOUT =
            "Latency counts from when a message was due. Line: median over forks; band: from the least fork to"
                    + " the greatest. Where a rate was not kept there is no latency.";

    private LoadCharts() {}

    /** One transport at one rate. */
    private record Load(
            double perSecond, Summary sent, Summary p50Ns, Summary p99Ns, Summary p999Ns, boolean valid, String note) {}

    /** By what stands on one chart, then by line. Empty unless something was offered at two rates at least. */
    static List<Chart> of(final RunEvaluation evaluation) {
        final Run run = evaluation.run();
        final Map<String, Map<String, List<Load>>> groups =
                run.manifest().sweep().isPresent() ? ofSweep(run) : ofOpenLoop(evaluation);
        final List<Chart> charts = new ArrayList<>();
        groups.forEach((title, lines) -> {
            if (lines.values().stream().anyMatch(loads -> loads.size() > 1)) {
                charts.add(latency(title + ": p50 against load.", lines, Load::p50Ns));
                charts.add(latency(title + ": p99 against load.", lines, Load::p99Ns));
                charts.add(latency(title + ": p99.9 against load.", lines, Load::p999Ns));
                charts.add(throughput(title, lines));
            }
        });
        return charts;
    }

    private static Map<String, Map<String, List<Load>>> ofSweep(final Run run) {
        final Map<String, Map<String, List<Load>>> groups = new LinkedHashMap<>();
        for (final SweepTable.Curve curve : SweepTable.of(run).curves()) {
            groups.computeIfAbsent(curve.scenario(), title -> new LinkedHashMap<>())
                    .put(
                            curve.name(),
                            curve.points().stream()
                                    .map(point -> load(curve, point))
                                    .toList());
        }
        return groups;
    }

    private static Load load(final SweepTable.Curve curve, final SweepTable.Point point) {
        final boolean holds = point.outcome() == SweepTable.Outcome.HOLDS;
        return new Load(
                point.ratePerSecond(),
                point.achievedPerSecond(),
                point.p50Ns(),
                point.p99Ns(),
                point.p999Ns(),
                point.validity().isValid() && curve.setup().isValid(),
                holds ? "" : "held in " + point.held() + " of " + point.forks());
    }

    private static Map<String, Map<String, List<Load>>> ofOpenLoop(final RunEvaluation evaluation) {
        final Map<String, Map<String, List<Load>>> groups = new LinkedHashMap<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            final double rate = scenario.key().number("rate");
            if (scenario.suite().loop() == Suite.Loop.OPEN && Double.isFinite(rate)) {
                final String title = Document.joined(", ", scenario.suite().title(), scenario.titleWithout("rate"));
                for (final Scenario.Member member : scenario.members()) {
                    groups.computeIfAbsent(title, key -> new LinkedHashMap<>())
                            .computeIfAbsent(member.name(), name -> new ArrayList<>())
                            .add(new Load(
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
            final String title, final Map<String, List<Load>> loads, final Function<Load, Summary> figure) {
        return new Chart(
                title,
                ABOUT,
                offered(),
                new Axis("raw latency", Axis.Unit.TIME, Axis.Scale.LOG),
                List.of(),
                lines(loads, figure));
    }

    private static Chart throughput(final String title, final Map<String, List<Load>> loads) {
        final List<Line> lines = new ArrayList<>(lines(loads, Load::sent));
        final List<Mark> asOffered = loads.values().stream()
                .flatMap(List::stream)
                .map(Load::perSecond)
                .distinct()
                .sorted()
                .map(rate -> new Mark(rate, Summary.of(rate), true, ""))
                .toList();
        lines.add(new Line("as offered", Colours.THEORY, Line.Kind.THEORY, asOffered));
        return new Chart(
                title + ": sent against offered.",
                "What keeps up lies on the dotted line.",
                offered(),
                new Axis("sent", Axis.Unit.COUNT, Axis.Scale.LOG),
                List.of(),
                lines);
    }

    private static Axis offered() {
        return new Axis("offered", Axis.Unit.COUNT, Axis.Scale.LOG);
    }

    private static Mark mark(final Load load, final Summary figure) {
        final String uncertain = figure.isMedianUncertain() ? "uncertain: too few messages" : "";
        return new Mark(load.perSecond(), figure, load.valid(), Document.joined("; ", load.note(), uncertain));
    }

    private static List<Line> lines(final Map<String, List<Load>> loads, final Function<Load, Summary> figure) {
        return loads.entrySet().stream()
                .map(line -> new Line(
                        line.getKey(),
                        Colours.of(line.getKey()),
                        Line.Kind.MEASURED,
                        line.getValue().stream()
                                .map(load -> mark(load, figure.apply(load)))
                                .toList()))
                .toList();
    }
}
