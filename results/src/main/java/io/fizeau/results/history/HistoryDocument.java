package io.fizeau.results.history;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders histories for display: one line per run for a single scenario, otherwise one line per series. Stateless. */
final class HistoryDocument {
    /** The maximum number of runs or series that fit on one screen. */
    static final int MAX_LINES = 30;

    private static final int COMMIT_LENGTH = 10;
    private static final int TIMESTAMP_LENGTH = 19;

    private HistoryDocument() {}

    static Document of(final List<History> histories, final boolean isAbridged) {
        final int maxLines = isAbridged ? MAX_LINES : Integer.MAX_VALUE;
        if (histories.stream().map(History::scenario).distinct().count() != 1) {
            return overview(histories, maxLines);
        }
        final List<Document> documents = histories.stream()
                .map(history -> singleSeries(history, maxLines))
                .toList();
        if (documents.size() == 1) {
            return documents.get(0);
        }
        return new Document(
                Document.WIDE_WIDTH,
                "history of " + histories.get(0).scenario(),
                documents.get(0).header(),
                documents.stream()
                        .map(document ->
                                new DocumentTable("", document.tables().get(0).grid(), document.footer()))
                        .toList(),
                List.of(),
                List.of());
    }

    private static Document document(
            final String title, final Grid grid, final List<String> footnotes, final List<String> notes) {
        return new Document(
                Document.WIDE_WIDTH,
                title,
                List.of(new LabeledText("basis", Basis.LEGEND)),
                List.of(new DocumentTable(grid)),
                footnotes,
                LabeledText.of("notes", notes).toList());
    }

    private static Document singleSeries(final History history, final int maxLines) {
        final RowMetric rowMetric = history.rowMetric();
        final List<String> lines = new ArrayList<>();
        final int hiddenCount = Math.max(0, history.points().size() - maxLines);
        final Grid grid = new Grid(
                GridColumn.left("started (UTC)"),
                GridColumn.left("run"),
                GridColumn.left("commit"),
                GridColumn.right(rowMetric.id()),
                GridColumn.leftJoined("range"),
                GridColumn.right("forks"),
                GridColumn.left("valid"));
        for (int i = hiddenCount; i < history.points().size(); i++) {
            final HistoryPoint point = history.points().get(i);
            point.hostChanges().forEach(change -> grid.addHeading("-- host changed: " + change));
            for (final ChangePoint change : history.changes()) {
                if (change.pointIndex() == i) {
                    grid.addHeading("-- " + describe(change, rowMetric));
                }
            }
            grid.add(List.of(
                    time(point.startedAt()),
                    point.run(),
                    truncate(point.commit(), COMMIT_LENGTH),
                    point.value().text(),
                    point.value().rangeText(),
                    Integer.toString(point.value().forks().count()),
                    validity(point.validity())));
        }
        if (hiddenCount > 0) {
            lines.add(hiddenCount + " earlier runs are not shown; use --format csv for all");
            history.changes().stream()
                    .filter(change -> change.pointIndex() < hiddenCount)
                    .forEach(change -> lines.add(
                            history.points().get(change.pointIndex()).run() + ": " + describe(change, rowMetric)));
        }
        if (history.hasChangeDetection()) {
            lines.add(verdict(history));
        }
        lines.addAll(history.warnings());
        return document(rowMetric.id() + " of " + history.scenario(), grid, List.of(), lines);
    }

    private static Document overview(final List<History> histories, final int maxLines) {
        final Set<String> varyingParamNames = varyingParams(histories);
        final Map<String, String> benchmarks =
                ShortNames.ofBenchmarks(histories.stream().map(History::row).toList());
        final Grid grid = new Grid(
                GridColumn.left("row"),
                GridColumn.left("metric"),
                GridColumn.right("runs"),
                GridColumn.right("first"),
                GridColumn.right("last"),
                GridColumn.left("changes"));
        final Footnotes footnotes = new Footnotes();
        final List<History> sortedHistories = histories.stream()
                .sorted(Comparator.comparing(
                                (History history) -> history.changes().isEmpty())
                        .thenComparing(history -> title(history, benchmarks, varyingParamNames)))
                .toList();
        for (final History history : sortedHistories.subList(0, Math.min(sortedHistories.size(), maxLines))) {
            final RowMetric rowMetric = history.rowMetric();
            final List<HistoryPoint> usablePoints =
                    history.points().stream().filter(HistoryPoint::isUsable).toList();
            grid.add(List.of(
                    title(history, benchmarks, varyingParamNames)
                            + footnotes.references(Stream.of(history.scenario().variantDefinition())
                                    .filter(text -> !text.isEmpty())),
                    rowMetric.id(),
                    usablePoints.size() + "/" + history.points().size(),
                    usablePoints.isEmpty()
                            ? NumberFormats.NONE
                            : usablePoints.get(0).value().text(),
                    usablePoints.isEmpty()
                            ? NumberFormats.NONE
                            : usablePoints.get(usablePoints.size() - 1).value().text(),
                    changeSummary(history)));
        }
        final List<String> lines = new ArrayList<>();
        if (sortedHistories.size() > maxLines) {
            lines.add((sortedHistories.size() - MAX_LINES) + " more series are not shown; use --format csv for all");
        }
        lines.add(
                "runs: valid/total. first, last: the first and last valid run. Select one row with --benchmark, --transport or --param"
                        + " to list its runs.");
        histories.stream()
                .flatMap(history -> history.warnings().stream())
                .collect(Collectors.groupingBy(warning -> warning, TreeMap::new, Collectors.counting()))
                .forEach((warning, seriesCount) ->
                        lines.add("in " + seriesCount + " of " + histories.size() + " series: " + warning));
        return document("history of " + histories.size() + " series", grid, footnotes.lines(), lines);
    }

    private static String validity(final Validity validity) {
        return validity.firstReason()
                .map(finding -> "NO: " + finding.text())
                .orElse(
                        validity.has(FindingKind.WARM_UP_UNSETTLED)
                                ? "yes, but " + FindingKind.WARM_UP_UNSETTLED.label()
                                : "yes");
    }

    private static String verdict(final History history) {
        final long count =
                history.points().stream().filter(HistoryPoint::isUsable).count();
        return (history.changes().isEmpty()
                        ? "no change"
                        : NumberFormats.pluralize(history.changes().size(), "change"))
                + " found in " + NumberFormats.pluralize(count, "valid run")
                + " (E-divisive means; see docs/how-to/history.md)";
    }

    private static String changeSummary(final History history) {
        if (history.changes().isEmpty()) {
            return history.hasChangeDetection() ? "none" : "not tested";
        }
        final ChangePoint last = history.changes().get(history.changes().size() - 1);
        return (history.changes().size() == 1 ? "" : history.changes().size() + ", latest: ")
                + changeLabel(last, history.rowMetric()) + ' ' + percent(last.ratio()) + " at "
                + history.points().get(last.pointIndex()).run()
                + (last.hostChanges().isEmpty() ? "" : ", coincides with a host change");
    }

    private static String describe(final ChangePoint change, final RowMetric rowMetric) {
        return changeLabel(change, rowMetric) + ' ' + percent(change.ratio()) + ": "
                + value(change.medianBefore(), rowMetric)
                + " to "
                + value(change.medianAfter(), rowMetric) + ", p = " + NumberFormats.significant(change.pValue())
                + (change.hostChanges().isEmpty()
                        ? ""
                        : "; the host changed at about the same time (" + String.join("; ", change.hostChanges())
                                + "), which may explain it");
    }

    /** Returns BETTER, WORSE or CHANGED, according to the direction of the metric. */
    static String changeLabel(final ChangePoint change, final RowMetric rowMetric) {
        if (rowMetric.direction() == MetricDirection.NEITHER || change.medianBefore() == change.medianAfter()) {
            return "CHANGED";
        }
        return change.medianAfter() < change.medianBefore() == (rowMetric.direction() == MetricDirection.LOWER)
                ? "BETTER"
                : "WORSE";
    }

    private static String percent(final double ratio) {
        return Double.isFinite(ratio) ? String.format(Locale.ROOT, "%+.1f %%", (ratio - 1) * 100) : "";
    }

    private static String value(final double value, final RowMetric rowMetric) {
        return new MetricValue(rowMetric.metric(), value, Summary.of(value), false).text();
    }

    /** Returns the benchmark, transport, message size and any other parameters that distinguish the row. */
    private static String title(
            final History history, final Map<String, String> benchmarks, final Set<String> varyingParamNames) {
        final Set<String> shownParamNames =
                new LinkedHashSet<>(List.of("variant", "transport", "messageBytes", "impair"));
        shownParamNames.addAll(varyingParamNames);
        return benchmarks.getOrDefault(history.row().benchmark(), history.row().simpleName())
                + shownParamNames.stream()
                        .filter(name -> !history.row().param(name).isEmpty())
                        .filter(name ->
                                !WorkloadLabel.isCoveredBySize(history.row().params(), name))
                        .map(name -> switch (name) {
                            case "variant", "transport", "impair" ->
                                ' ' + history.row().param(name);
                            case "messageBytes" -> ' ' + history.row().workloadLabel();
                            default -> ' ' + name + '=' + history.row().param(name);
                        })
                        .collect(Collectors.joining())
                + (history.scenario().network().isLoopback()
                        ? ""
                        : " on " + history.scenario().network());
    }

    /** Returns the parameters whose values differ between rows of the same benchmark. */
    private static Set<String> varyingParams(final List<History> histories) {
        final Set<String> names = new TreeSet<>();
        histories.forEach(history -> names.addAll(history.row().params().keySet()));
        names.removeIf(name -> histories.stream()
                .collect(Collectors.groupingBy(
                        history -> history.row().benchmark(),
                        Collectors.mapping(history -> history.row().param(name), Collectors.toSet())))
                .values()
                .stream()
                .allMatch(values -> values.size() == 1));
        return names;
    }

    private static String time(final String startedAt) {
        return truncate(startedAt, TIMESTAMP_LENGTH).replace('T', ' ');
    }

    private static String truncate(final String text, final int length) {
        return text.length() <= length ? text : text.substring(0, length);
    }
}
