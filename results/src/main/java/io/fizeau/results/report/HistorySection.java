package io.fizeau.results.report;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.history.ChangePoint;
import io.fizeau.results.history.Histories;
import io.fizeau.results.history.History;
import io.fizeau.results.history.HistoryOptions;
import io.fizeau.results.history.HistoryPoint;
import io.fizeau.results.history.HistoryScenario;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.stats.Summary;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** The report section that plots each row's primary metric over earlier runs, with its change points. Stateless. */
final class HistorySection {
    private static final int MIN_RUNS = 3;

    private HistorySection() {}

    /** A row of this run with its history. */
    private record RowHistory(String name, String colour, History history) {}

    /** Writes the section. Unreadable runs are skipped silently; {@code fizeau history} reports them. */
    static void write(
            final PageBuilder page,
            final RunEvaluation evaluation,
            final List<Path> earlierRuns,
            final Palette palette) {
        final Run run = evaluation.run();
        if (earlierRuns.size() + 1 < MIN_RUNS) {
            return;
        }
        final List<Path> locations = new ArrayList<>(earlierRuns);
        locations.add(run.location());
        final List<History> histories =
                Histories.read(locations, HistoryOptions.of(""), readCount -> {}).rows().stream()
                        .filter(history -> history.points().size() >= MIN_RUNS)
                        .toList();
        boolean isFirst = true;
        for (final Scenario scenario : evaluation.scenarios()) {
            final List<RowHistory> rowHistories = rowHistories(run, scenario, histories, palette);
            if (!rowHistories.isEmpty()) {
                if (isFirst) {
                    page.section("history", "History");
                    isFirst = false;
                }
                page.chart(chart(scenario.fullTitle(), rowHistories));
                page.list(changes(rowHistories));
            }
        }
    }

    private static List<RowHistory> rowHistories(
            final Run run, final Scenario scenario, final List<History> histories, final Palette palette) {
        final List<RowHistory> rowHistories = new ArrayList<>();
        for (final ScenarioMember member : scenario.members()) {
            final Row row = member.row();
            histories.stream()
                    .filter(history -> history.scenario().equals(HistoryScenario.of(run, row.key())))
                    .filter(history -> RowMetrics.firstPrimary(row)
                            .filter(headline ->
                                    headline.id().equals(history.rowMetric().id())
                                            && headline.unit()
                                                    .equals(history.rowMetric().unit()))
                            .isPresent())
                    .forEach(history ->
                            rowHistories.add(new RowHistory(member.name(), palette.colour(member.name()), history)));
        }
        return rowHistories;
    }

    private static Chart chart(final String title, final List<RowHistory> rowHistories) {
        final TreeSet<String> runs = new TreeSet<>();
        rowHistories.forEach(rowHistory -> rowHistory.history().points().forEach(point -> runs.add(point.run())));
        final List<String> categories = List.copyOf(runs);
        final List<ChartSeries> series = new ArrayList<>();
        for (final RowHistory rowHistory : rowHistories) {
            final List<ChartPoint> chartPoints = new ArrayList<>();
            for (int i = 0; i < rowHistory.history().points().size(); i++) {
                final HistoryPoint point = rowHistory.history().points().get(i);
                final Summary forks = point.value().forks();
                chartPoints.add(new ChartPoint(
                        categories.indexOf(point.run()),
                        new Summary(
                                forks.count(),
                                point.value().value(),
                                forks.min(),
                                forks.max(),
                                forks.uncertainCount(),
                                forks.isMedianUncertain()),
                        point.validity().isValid(),
                        isChange(rowHistory.history(), i) ? "CHANGED" : ""));
            }
            series.add(new ChartSeries(rowHistory.name(), rowHistory.colour(), SeriesKind.MEASURED, chartPoints));
        }
        final History firstHistory = rowHistories.get(0).history();
        return new Chart(
                title + ": " + firstHistory.rowMetric().id() + " over recent runs.",
                "Point: the value of the run; band: the range of its forks. Hollow points are invalid and excluded from"
                        + " change-point detection.",
                new ChartAxis("run", AxisUnit.NUMBER, AxisScale.NAMES),
                new ChartAxis(
                        firstHistory.rowMetric().basis().label()
                                + ' '
                                + firstHistory.rowMetric().id(),
                        unit(firstHistory),
                        AxisScale.LOG),
                categories,
                series);
    }

    private static boolean isChange(final History history, final int pointIndex) {
        return history.changes().stream().anyMatch(change -> change.pointIndex() == pointIndex);
    }

    private static AxisUnit unit(final History history) {
        return switch (history.rowMetric().unit()) {
            case "ns" -> AxisUnit.TIME;
            case "1/s" -> AxisUnit.COUNT;
            case "Mbit/s" -> AxisUnit.MBIT;
            default -> AxisUnit.NUMBER;
        };
    }

    private static List<String> changes(final List<RowHistory> rowHistories) {
        final List<String> lines = new ArrayList<>();
        for (final RowHistory rowHistory : rowHistories) {
            final History history = rowHistory.history();
            final AxisUnit unit = unit(history);
            for (final ChangePoint change : history.changes()) {
                lines.add(rowHistory.name() + " changed at "
                        + history.points().get(change.pointIndex()).run() + ": " + unit.format(change.medianBefore())
                        + " before, "
                        + unit.format(change.medianAfter()) + " after"
                        + (change.hostChanges().isEmpty()
                                ? ""
                                : "; host changes: " + String.join("; ", change.hostChanges())));
            }
            history.warnings().forEach(warning -> lines.add(rowHistory.name() + ": " + warning));
        }
        return lines;
    }
}
