package io.fizeau.results.history;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.Grid.Column;
import io.fizeau.results.history.History.ChangePoint;
import io.fizeau.results.history.History.HistoryPoint;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.Measure;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Direction;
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

/** What a person reads of histories: of one row its runs, of several rows a line each. Stateless. */
final class HistoryDocument {
    /** As many runs, or rows, as one screen has room for. */
    static final int MOST_LINES = 30;

    private static final int COMMIT_LENGTH = 10;
    private static final int SECONDS_LENGTH = 19;

    private HistoryDocument() {}

    static Document of(final Histories histories, final boolean isShort) {
        final int most = isShort ? MOST_LINES : Integer.MAX_VALUE;
        if (histories.rows().stream().map(History::scenario).distinct().count() != 1) {
            return several(histories.rows(), most);
        }
        final List<Document> documents =
                histories.rows().stream().map(history -> one(history, most)).toList();
        if (documents.size() == 1) {
            return documents.get(0);
        }
        return new Document(
                Document.WIDE,
                "history of " + histories.rows().get(0).scenario(),
                documents.get(0).facts(),
                documents.stream()
                        .map(document ->
                                new Document.Table("", document.tables().get(0).grid(), document.remarks()))
                        .toList(),
                List.of(),
                List.of());
    }

    private static Document document(
            final String title, final Grid grid, final List<String> footnotes, final List<String> remarks) {
        return new Document(
                Document.WIDE,
                title,
                List.of(new Fact("basis", Basis.LEGEND)),
                List.of(new Document.Table(grid)),
                footnotes,
                Fact.of("notes", remarks).toList());
    }

    private static Document one(final History history, final int most) {
        final Measure measure = history.measure();
        final List<String> lines = new ArrayList<>();
        final int hidden = Math.max(0, history.points().size() - most);
        final Grid grid = new Grid(
                Column.left("started (UTC)"),
                Column.left("run"),
                Column.left("commit"),
                Column.right(measure.name()),
                Column.leftJoined("range"),
                Column.right("forks"),
                Column.left("valid"));
        for (int i = hidden; i < history.points().size(); i++) {
            final HistoryPoint point = history.points().get(i);
            point.machineChanges().forEach(change -> grid.addHeading("-- the machine changed: " + change));
            for (final ChangePoint change : history.changes()) {
                if (change.point() == i) {
                    grid.addHeading("-- " + said(change, measure));
                }
            }
            grid.add(List.of(
                    time(point.startedAt()),
                    point.run(),
                    shortened(point.commit(), COMMIT_LENGTH),
                    point.value().text(),
                    point.value().rangeText(),
                    Integer.toString(point.value().forks().count()),
                    validity(point.validity())));
        }
        if (hidden > 0) {
            lines.add(hidden + " earlier runs are not shown; --format csv has all");
            history.changes().stream()
                    .filter(change -> change.point() < hidden)
                    .forEach(change ->
                            lines.add(history.points().get(change.point()).run() + ": " + said(change, measure)));
        }
        if (history.isSearched()) {
            lines.add(verdict(history));
        }
        lines.addAll(history.remarks());
        return document(measure.name() + " of " + history.scenario(), grid, List.of(), lines);
    }

    private static Document several(final List<History> histories, final int most) {
        final Set<String> names = differing(histories);
        final Map<String, String> benchmarks =
                ShortNames.ofBenchmarks(histories.stream().map(History::row).toList());
        final Grid grid = new Grid(
                Column.left("row"),
                Column.left("metric"),
                Column.right("runs"),
                Column.right("first"),
                Column.right("last"),
                Column.left("changes"));
        final Footnotes footnotes = new Footnotes();
        final List<History> ordered = histories.stream()
                .sorted(Comparator.comparing(
                                (History history) -> history.changes().isEmpty())
                        .thenComparing(history -> title(history, benchmarks, names)))
                .toList();
        for (final History history : ordered.subList(0, Math.min(ordered.size(), most))) {
            final Measure measure = history.measure();
            final List<HistoryPoint> valid =
                    history.points().stream().filter(HistoryPoint::counts).toList();
            grid.add(List.of(
                    title(history, benchmarks, names)
                            + footnotes.marks(Stream.of(history.scenario().variantDefinition())
                                    .filter(text -> !text.isEmpty())),
                    measure.name(),
                    valid.size() + "/" + history.points().size(),
                    valid.isEmpty() ? Figures.NONE : valid.get(0).value().text(),
                    valid.isEmpty()
                            ? Figures.NONE
                            : valid.get(valid.size() - 1).value().text(),
                    brief(history)));
        }
        final List<String> lines = new ArrayList<>();
        if (ordered.size() > most) {
            lines.add((ordered.size() - MOST_LINES) + " more series are not shown; --format csv has all");
        }
        lines.add(
                "runs: valid of all; first, last: of the valid ones. Name one row, by --benchmark, --transport or --param,"
                        + " for its runs.");
        histories.stream()
                .flatMap(history -> history.remarks().stream())
                .collect(Collectors.groupingBy(remark -> remark, TreeMap::new, Collectors.counting()))
                .forEach((remark, rows) -> lines.add("in " + rows + " of " + histories.size() + " series: " + remark));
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
                history.points().stream().filter(HistoryPoint::counts).count();
        return (history.changes().isEmpty()
                        ? "no change"
                        : Figures.counted(history.changes().size(), "change"))
                + " found in " + Figures.counted(count, "valid run") + " (E-divisive means; how sure: docs/history.md)";
    }

    private static String brief(final History history) {
        if (history.changes().isEmpty()) {
            return history.isSearched() ? "none" : "not tested";
        }
        final ChangePoint last = history.changes().get(history.changes().size() - 1);
        return (history.changes().size() == 1 ? "" : history.changes().size() + ", the last ")
                + word(last, history.measure()) + ' ' + percent(last.ratio()) + " at "
                + history.points().get(last.point()).run()
                + (last.machineChanges().isEmpty() ? "" : ", with the machine");
    }

    private static String said(final ChangePoint change, final Measure measure) {
        return word(change, measure) + ' ' + percent(change.ratio()) + ": " + value(change.before(), measure) + " to "
                + value(change.after(), measure) + ", p = " + Figures.significant(change.pValue())
                + (change.machineChanges().isEmpty()
                        ? ""
                        : "; the machine changed at about the same time (" + String.join("; ", change.machineChanges())
                                + "), which may be all there is to it");
    }

    /** Which way it went, for who reads the measure. */
    static String word(final ChangePoint change, final Measure measure) {
        if (measure.better() == Direction.NEITHER || change.before() == change.after()) {
            return "CHANGED";
        }
        return change.after() < change.before() == (measure.better() == Direction.LESS) ? "BETTER" : "WORSE";
    }

    private static String percent(final double ratio) {
        return Double.isFinite(ratio) ? String.format(Locale.ROOT, "%+.1f %%", (ratio - 1) * 100) : "";
    }

    private static String value(final double value, final Measure measure) {
        return new MetricValue(measure.metric(), value, Summary.of(value), false).text();
    }

    /** The benchmark, its transport and size, and what else tells it from the other rows. */
    private static String title(final History history, final Map<String, String> benchmarks, final Set<String> names) {
        final Set<String> shown = new LinkedHashSet<>(List.of("variant", "transport", "messageBytes", "impair"));
        shown.addAll(names);
        return benchmarks.getOrDefault(history.row().benchmark(), history.row().simpleName())
                + shown.stream()
                        .filter(name -> !history.row().param(name).isEmpty())
                        .map(name -> switch (name) {
                            case "variant", "transport", "impair" ->
                                ' ' + history.row().param(name);
                            case "messageBytes" -> ' ' + history.row().param(name) + " B";
                            default -> ' ' + name + '=' + history.row().param(name);
                        })
                        .collect(Collectors.joining())
                + (history.scenario().network().isLoopback()
                        ? ""
                        : " on " + history.scenario().network());
    }

    /** Parameters that rows of one benchmark do not agree on. */
    private static Set<String> differing(final List<History> histories) {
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
        return shortened(startedAt, SECONDS_LENGTH).replace('T', ' ');
    }

    private static String shortened(final String text, final int length) {
        return text.length() <= length ? text : text.substring(0, length);
    }
}
