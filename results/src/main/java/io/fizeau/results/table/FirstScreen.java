package io.fizeau.results.table;

import io.fizeau.results.compare.TransportComparisons;
import io.fizeau.results.compare.TransportComparisons.Comparison;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Table;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.WarmUpMetrics;
import io.fizeau.results.run.Row;
import io.fizeau.results.stats.PairedRatio;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Suites;
import io.fizeau.results.validity.TailWarning;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a person reads first: a sentence for each group of transports, a table with few columns, and a line about the machine.
 * {@link RunDocument} has the rest. One thread.
 */
public final class FirstScreen {
    /** The name of the sentences that answer. */
    public static final String ANSWER = "answer";

    /** A factor of 2 or more reads better than a percentage. */
    private static final double FACTOR = 2;

    private final RunTable table;
    private final RunHeader header;
    private final List<SuiteLine> lines;

    /** Creates it from the tables of a run. */
    public FirstScreen(final RunTable table) {
        this.table = table;
        this.header = new RunHeader(table);
        this.lines = table.lines().stream()
                .filter(line -> RunTable.isRoundTrip(line) || RunTable.isOpenLoop(line))
                .filter(line -> !isFloor(line))
                .toList();
    }

    /** The first screen; the full document if the run has neither round trips nor an open loop. */
    Document document() {
        final RunDocument full = new RunDocument(table);
        if (lines.isEmpty()) {
            return full.document();
        }
        final List<Table> tables = new ArrayList<>();
        addTable(tables, "round trip", RunTable::isRoundTrip);
        addTable(tables, "under load", RunTable::isOpenLoop);
        tables.addAll(full.tablesOf(line -> !RunTable.isRoundTrip(line) && !RunTable.isOpenLoop(line)));
        final String machine = Document.joined("; ", header.stalls(), header.distance());
        final List<Fact> remarks =
                new ArrayList<>(List.of(new Fact("machine", machine.isEmpty() ? header.machine() : machine)));
        Fact.of("network", List.of(header.network())).forEach(remarks::add);
        Fact.of("warm-up", unsettled()).forEach(remarks::add);
        Fact.of("warning", warnings()).forEach(remarks::add);
        Fact.of("invalid", reasons()).forEach(remarks::add);
        remarks.addAll(RunDocument.leftOut(table));
        remarks.addAll(TransportSettings.summary(table));
        Fact.of("unread", table.run().problems()).forEach(remarks::add);
        Fact.of("legend", full.latencyLegend()).forEach(remarks::add);
        remarks.add(new Fact("more", "./fizeau show " + table.run().location() + " --full, or --why TRANSPORT"));
        return new Document(Document.NARROW, header.title(), answers(), tables, full.footnotes(), remarks);
    }

    /** Returns a warning that names the rows whose median depends on unsettled forks, if there are any. */
    private List<String> unsettled() {
        final String rows = rowNames(row -> 2 * WarmUpMetrics.unsettledForks(row)
                >= Math.max(1, row.okForks().size()));
        return rows.isEmpty()
                ? List.of()
                : List.of("Not settled: " + rows
                        + ". Use --profile standard, or a longer warm-up such as -- -wi 10 -w 3s.");
    }

    private List<String> warnings() {
        final List<String> warnings = new ArrayList<>();
        for (final TailWarning warning : TailWarning.values()) {
            final String rows = rowNames(row -> warning.appliesTo(table.run(), row));
            if (!rows.isEmpty()) {
                warnings.add(rows + ": " + warning.text() + '.');
            }
        }
        return warnings;
    }

    private String rowNames(final Predicate<Row> isIncluded) {
        return table.run().rows().stream()
                .filter(isIncluded)
                .map(row -> row.key().transport() + " ("
                        + Suites.plannedAs(row.key().benchmark()).label() + ')')
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** Of reasons that differ only in their figures, the first. */
    private List<String> reasons() {
        final Map<String, String> reasons = new LinkedHashMap<>();
        lines.forEach(line -> line.reasons().stream()
                .limit(1)
                .forEach(reason -> reasons.putIfAbsent(brief(reason), line.transport() + ": " + reason)));
        return List.copyOf(reasons.values());
    }

    /** One sentence for each group that has something to compare. */
    public List<Fact> answers() {
        return Stream.concat(
                        groups().entrySet().stream()
                                .filter(group -> group.getValue().size() > 1)
                                .filter(group -> group.getValue().stream().anyMatch(FirstScreen::hasLatencyRow))
                                .map(group -> group.getKey() + ": " + sentence(group.getValue())),
                        LossAnswers.of(table.lines()).stream())
                .map(sentence -> new Fact(ANSWER, sentence))
                .toList();
    }

    /** {@return the lines that are compared with the same reference, by what they have in common} */
    public Map<String, List<SuiteLine>> groups() {
        return lines.stream()
                .collect(Collectors.groupingBy(FirstScreen::heading, LinkedHashMap::new, Collectors.toList()));
    }

    /** A line of the round-trip table can consist of a throughput row alone. */
    private static boolean hasLatencyRow(final SuiteLine line) {
        return RunTable.isOpenLoop(line)
                || line.comparison().isPresent()
                || line.value("p50Ns").isPresent();
    }

    private boolean isFloor(final SuiteLine line) {
        return table.run()
                .manifest()
                .transport(line.transport())
                .map(transport -> !transport.competes())
                .orElse(false);
    }

    private static String heading(final SuiteLine line) {
        return RunTable.isOpenLoop(line)
                ? basis(line).label() + " p99 under load, "
                        + Figures.count(line.key().number("rate")) + "/s of " + line.heading()
                        + (line.variant().isEmpty() ? "" : ", " + line.variant())
                : "raw p50 of a round trip, " + line.heading();
    }

    private static Basis basis(final SuiteLine line) {
        return line.comparison().map(Comparison::basis).orElse(Basis.RAW);
    }

    private static String sentence(final List<SuiteLine> group) {
        final List<Comparison> comparisons =
                group.stream().flatMap(line -> line.comparison().stream()).toList();
        final List<String> clear = comparisons.stream()
                .filter(comparison -> Set.of(Verdict.FASTER, Verdict.SLOWER).contains(comparison.verdict()))
                .map(comparison -> transport(comparison)
                        + (comparison.ratio().ratio() <= 1 / FACTOR ? " is " : " takes ")
                        + effect(comparison.ratio().ratio()))
                .toList();
        final String reference = comparisons.stream()
                .map(comparison -> comparison.reference().transport())
                .findFirst()
                .orElse("");
        final List<String> sentences = new ArrayList<>();
        if (!clear.isEmpty()) {
            sentences.add("compared with " + reference + ", " + String.join("; ", clear) + '.');
        }
        addNamed(sentences, comparisons, Verdict.EQUIVALENT, "As fast as " + reference + ": ");
        addNamed(sentences, comparisons, Verdict.INCONCLUSIVE, "No clear difference from " + reference + ": ");
        if (sentences.isEmpty()) {
            sentences.add(withoutVerdict(group, comparisons, reference));
        } else {
            addNamed(sentences, comparisons, Verdict.NO_VERDICT, "No verdict: ");
        }
        final String text = String.join(" ", sentences);
        return Character.toLowerCase(text.charAt(0)) + text.substring(1);
    }

    private static void addNamed(
            final List<String> sentences,
            final List<Comparison> comparisons,
            final Verdict verdict,
            final String introduction) {
        final String names = comparisons.stream()
                .filter(comparison -> comparison.verdict() == verdict)
                .map(FirstScreen::transport)
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            sentences.add(introduction + names + '.');
        }
    }

    /** Why there is no answer, and what gives one. */
    private static String withoutVerdict(
            final List<SuiteLine> group, final List<Comparison> comparisons, final String reference) {
        if (comparisons.stream().noneMatch(comparison -> comparison.verdict() == Verdict.REFERENCE)) {
            return "no verdict, because "
                    + group.stream()
                            .filter(line -> line.transport().equals(reference))
                            .flatMap(line -> line.reasons().stream())
                            .findFirst()
                            .map(reason -> reference + " is invalid: " + brief(reason))
                            .orElse("there is nothing to compare with")
                    + '.';
        }
        final int pairs = comparisons.stream()
                .filter(comparison -> comparison.verdict() == Verdict.NO_VERDICT)
                .mapToInt(comparison -> comparison.ratio().pairs())
                .max()
                .orElse(Verdict.MIN_PAIRS);
        return pairs < Verdict.MIN_PAIRS
                ? "no verdict from " + Figures.counted(pairs, "round") + " with a value of both. A verdict needs "
                        + Verdict.MIN_PAIRS + ": give more --rounds."
                : comparisons.stream().anyMatch(Comparison::isUncertain)
                        ? "no verdict, because the percentile is uncertain (~)."
                        : "no verdict, because the other rows are invalid.";
    }

    private static String transport(final Comparison comparison) {
        return comparison.row().transport();
    }

    private static String effect(final double ratio) {
        if (ratio <= 1 / FACTOR) {
            return Figures.significant(1 / ratio) + " times as fast";
        }
        return ratio >= FACTOR
                ? Figures.significant(ratio) + " times as long"
                : Figures.percent(Math.abs(ratio - 1)) + (ratio < 1 ? " less time" : " more time");
    }

    private void addTable(final List<Table> tables, final String name, final Predicate<SuiteLine> isMeant) {
        final List<SuiteLine> shown = lines.stream().filter(isMeant).toList();
        if (shown.isEmpty()) {
            return;
        }
        final boolean isLoad = RunTable.isOpenLoop(shown.get(0));
        final boolean hasRates =
                shown.stream().anyMatch(line -> line.value("gatheredPerSecond").isPresent());
        final List<Grid.Column> columns = new ArrayList<>(List.of(
                Grid.Column.left(name),
                Grid.Column.right("raw p50"),
                Grid.Column.leftJoined("forks"),
                Grid.Column.right(RunDocument.RAW_P99)));
        final boolean hasCorrected = RunDocument.hasCorrected(shown);
        if (hasCorrected) {
            columns.add(Grid.Column.right(RunDocument.CORRECTED_P99));
        }
        if (isLoad || hasRates) {
            columns.add(Grid.Column.right(isLoad ? "raw p99.9" : "one way/s"));
        }
        final boolean hasBatches = shown.stream()
                .anyMatch(line -> line.value(TransportSettings.BATCH_BYTES).isPresent());
        if (hasBatches) {
            columns.add(Grid.Column.right("batch"));
        }
        columns.add(Grid.Column.left(isLoad ? "p99 compared" : "p50 compared"));
        final Grid grid = new Grid(columns.toArray(Grid.Column[]::new));
        String heading = "";
        for (final SuiteLine line : shown) {
            final String own = (isLoad ? Figures.count(line.key().number("rate")) + "/s of " : "")
                    + line.heading()
                    + (isLoad && line.comparison().isPresent()
                            ? "; compared by " + basis(line).label() + " p99"
                            : "");
            if (!own.equals(heading)) {
                heading = own;
                grid.addHeading(heading);
            }
            final List<String> cells = new ArrayList<>(List.of(
                    Document.joined(" ", line.transport(), line.variant()),
                    time(line, "p50Ns"),
                    Figures.durationRange(line.value("p50Ns")),
                    time(line, "p99Ns")));
            if (hasCorrected) {
                cells.add(line.correctedP99Text());
            }
            if (isLoad || hasRates) {
                cells.add(
                        isLoad
                                ? time(line, "p999Ns")
                                : Figures.count(line.value("gatheredPerSecond").median()));
            }
            if (hasBatches) {
                cells.add(TransportSettings.sizeText(line.value(TransportSettings.BATCH_BYTES)));
            }
            cells.add(compared(line));
            grid.add(cells);
        }
        tables.add(new Table(grid));
    }

    private static String time(final SuiteLine line, final String name) {
        final Summary value = line.value(name);
        return line.lowerBounds().contains(name) ? ">=" + Figures.duration(value.median()) : Figures.duration(value);
    }

    /** {@return the forks of a line: the p50 of round trips, or the p99 under load; none if the line is compared with nothing} */
    public double[] forksNs(final SuiteLine line) {
        return line.comparison()
                .flatMap(comparison -> table.run().row(comparison.row()))
                .map(row -> row.okForks().stream()
                        .mapToDouble(TransportComparisons.metric(row, basis(line)))
                        .toArray())
                .orElse(new double[0]);
    }

    /** {@return what may be said of a line beside its reference, with the interval of the ratio} */
    public static String compared(final SuiteLine line) {
        if (!line.reasons().isEmpty()) {
            return "invalid: " + brief(line.reasons().get(0));
        }
        return line.comparison()
                .map(comparison -> switch (comparison.verdict()) {
                    case REFERENCE -> "reference";
                    case FASTER, SLOWER -> clear(comparison.ratio());
                    case EQUIVALENT -> "as fast";
                    case INCONCLUSIVE ->
                        "no clear difference ("
                                + Figures.significant(comparison.ratio().low()) + " to "
                                + Figures.significant(comparison.ratio().high()) + ')';
                    case NO_VERDICT ->
                        Double.isNaN(comparison.ratio().ratio())
                                ? Figures.NONE
                                : (comparison.isUncertain()
                                                ? "uncertain"
                                                : effect(comparison.ratio().ratio())) + ", no verdict";
                    case INVALID -> Figures.NONE;
                })
                .orElse(Figures.NONE);
    }

    private static String clear(final PairedRatio ratio) {
        final boolean isInverse = ratio.ratio() <= 1 / FACTOR;
        return effect(ratio.ratio()) + " ("
                + Figures.significant(isInverse ? 1 / ratio.high() : ratio.low()) + " to "
                + Figures.significant(isInverse ? 1 / ratio.low() : ratio.high()) + ')';
    }

    /** The part of a reason that names it. The full screen has the rest. */
    private static String brief(final String reason) {
        return reason.replaceFirst("[:;,(].*", "").strip();
    }
}
