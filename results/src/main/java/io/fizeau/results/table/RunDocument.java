package io.fizeau.results.table;

import io.fizeau.results.compare.TransportComparisons.Comparison;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Document.Table;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.metric.Basis;
import io.fizeau.results.metric.CorrectedLatency;
import io.fizeau.results.run.TransportEntry;
import io.fizeau.results.stats.PairedRatio;
import io.fizeau.results.stats.Summary;
import io.fizeau.results.suite.Column;
import io.fizeau.results.suite.Format;
import io.fizeau.results.suite.Suite;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a person reads of a run: a table for each suite, footnotes, guarantees and a legend. One thread. */
final class RunDocument {
    /** What {@code ~} means, for the legend of every table. */
    static final String WHY_UNCERTAIN =
            "some forks have fewer than ten messages or episodes beyond it, or the client was late.";

    static final String RAW_P99 = "raw p99";
    static final String CORRECTED_P99 = "corrected p99";

    private static final String VARIANT = "variant";
    private final RunTable table;
    private final List<SuiteLine> lines;
    private final Footnotes footnotes = new Footnotes();

    RunDocument(final RunTable table) {
        this.table = table;
        lines = table.lines().stream().filter(line -> !RunTable.isFloor(line)).toList();
    }

    Document document() {
        final RunHeader header = new RunHeader(table);
        final List<Table> tables = tablesOf(line -> true);
        final List<Fact> remarks = new ArrayList<>(leftOut(table));
        remarks.addAll(TransportSettings.summary(table));
        Fact.of("unread", table.run().problems()).forEach(remarks::add);
        Fact.of("promises", promises()).forEach(remarks::add);
        Fact.of("legend", legend()).forEach(remarks::add);
        remarks.add(new Fact("run", table.run().location().toString()));
        final List<Fact> facts = new ArrayList<>(new FirstScreen(table).answers());
        facts.addAll(header.facts());
        return new Document(Document.NARROW, header.title(), facts, tables, footnotes(), remarks);
    }

    /** The tables of some suites, and of the benchmarks without one. */
    List<Table> tablesOf(final Predicate<SuiteLine> isMeant) {
        final List<Table> tables = new ArrayList<>();
        lines.stream()
                .filter(isMeant)
                .collect(Collectors.groupingBy(line -> line.suite().columns(), LinkedHashMap::new, Collectors.toList()))
                .values()
                .forEach(of -> tables.add(new Table(grid(of))));
        if (!table.others().isEmpty()) {
            tables.add(new Table(others()));
        }
        return tables;
    }

    /** What the cells of the tables made so far refer to. */
    List<String> footnotes() {
        return footnotes.lines();
    }

    /** One line for each reason. */
    static List<Fact> leftOut(final RunTable table) {
        return Fact.byReason("left out", table.leftOut().stream().map(left -> Map.entry(left.spec(), left.reason())));
    }

    private Grid grid(final List<SuiteLine> of) {
        final Suite suite = of.get(0).suite();
        final List<Column> columns = suite.columns().stream()
                .filter(column -> !column.heading().isEmpty())
                .filter(column -> (column.format() != Format.OPTIONAL_COUNT && column.format() != Format.OPTIONAL_SIZE)
                        || column.values().stream().anyMatch(name -> has(of, name)))
                .filter(column -> !column.values().equals(List.of(VARIANT))
                        || of.stream().anyMatch(line -> !line.variant().isEmpty()))
                .toList();
        final List<Grid.Column> headings = new ArrayList<>();
        final boolean hasCorrected = hasCorrected(of);
        for (final Column column : columns) {
            headings.add(new Grid.Column(
                    (isP99(column) || (hasCorrected && isBeyondP99(column)) ? "raw " : "") + column.heading(),
                    column.format().isLeft(),
                    column.format().isJoined()));
            if (hasCorrected && isP99(column)) {
                headings.add(Grid.Column.right(CORRECTED_P99));
            }
        }
        headings.add(Grid.Column.left("valid"));
        final Grid grid = new Grid(headings.toArray(Grid.Column[]::new));
        String heading = "";
        for (final SuiteLine line : of) {
            final List<SuiteLine> group = of.stream()
                    .filter(other -> other.heading().equals(line.heading()))
                    .toList();
            final boolean isCompared = suite.reference() != Suite.Reference.TCP || isCompared(group);
            if (!line.heading().equals(heading)) {
                heading = line.heading();
                grid.addHeading(heading
                        + (suite.reference() == Suite.Reference.TCP && isCompared
                                ? "; ratio to " + RunTable.reference(group)
                                : ""));
            }
            final List<String> cells = new ArrayList<>();
            for (final Column column : columns) {
                cells.add(cell(column, line, isCompared));
                if (hasCorrected && isP99(column)) {
                    cells.add(line.correctedP99Text());
                }
            }
            cells.add(footnotes.validity(line.reasons(), line.remarks()));
            grid.add(cells);
        }
        return grid;
    }

    private static boolean isP99(final Column column) {
        return column.format() == Format.TIME && column.values().contains("p99Ns");
    }

    /** These columns follow the corrected p99, and would otherwise read as corrected too. */
    private static boolean isBeyondP99(final Column column) {
        return column.values().contains("p999Ns") || column.values().contains("maxNs");
    }

    static boolean hasCorrected(final List<SuiteLine> lines) {
        return lines.stream().anyMatch(line -> line.correctedP99().isPresent());
    }

    /** Returns the legend for the basis of the latencies and for their uncertainty. */
    List<String> latencyLegend() {
        final boolean isUncertain = Stream.concat(
                                lines.stream().flatMap(line -> line.values().values().stream()),
                                table.others().stream().map(RunTable.OtherLine::p99Ns))
                        .anyMatch(Summary::isMedianUncertain)
                || lines.stream().flatMap(line -> line.correctedP99().stream()).anyMatch(CorrectedLatency::isUncertain);
        return List.of(
                table.run().hasManifest() ? Basis.LEGEND : "",
                hasCorrected(lines) ? "corrected: without host stalls; a range if its two bounds disagree." : "",
                isUncertain ? "~: uncertain, because " + WHY_UNCERTAIN : "");
    }

    private static boolean has(final List<SuiteLine> lines, final String name) {
        return lines.stream().anyMatch(line -> line.value(name).isPresent());
    }

    private static boolean isCompared(final List<SuiteLine> group) {
        return group.stream().filter(line -> line.comparison().isPresent()).count() > 1;
    }

    private static String cell(final Column column, final SuiteLine line, final boolean isCompared) {
        final List<Summary> values = column.values().stream().map(line::value).toList();
        final Summary value =
                values.stream().filter(Summary::isPresent).findFirst().orElse(Summary.of());
        return switch (column.format()) {
            case TEXT ->
                column.values().stream()
                        .map(name -> text(name, line, isCompared))
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining(" "));
            case PARAMETER -> parameter(column, line);
            case TIME ->
                line.lowerBounds().contains(column.values().get(0))
                        ? ">=" + Figures.duration(value.median())
                        : Figures.duration(value);
            case TIME_RANGE -> Figures.durationRange(value);
            case COUNT, OPTIONAL_COUNT -> Figures.count(value.median());
            case OPTIONAL_SIZE -> TransportSettings.sizeText(value);
            case COUNT_RANGE -> Figures.countRange(value);
            case NUMBER, JOINED_NUMBER -> Figures.significant(value.median());
            case NUMBER_RANGE ->
                value.count() < 2 ? "" : Figures.significant(value.min()) + '-' + Figures.significant(value.max());
            case SHARE -> Figures.percent(value.median());
            case FACTOR -> value.isPresent() ? 'x' + Figures.significant(value.median()) : "";
            case TIMES -> Figures.duration(values.get(0)) + '/' + Figures.duration(values.get(1));
            case BYTES ->
                value.isPresent()
                        ? Figures.bytesPerOp(values.get(0).median())
                                + '/'
                                + Figures.bytesPerOp(values.get(1).median())
                        : Figures.NONE;
            case MEMORY ->
                values.get(0).isPresent()
                        ? Figures.count(values.get(0).median()) + " + "
                                + Figures.count(values.get(1).median()) + " B"
                        : Figures.NONE;
            case THEORY_TIME -> theory(line, Figures.duration(value));
            case THEORY -> theory(line, Figures.significant(value.median()));
            case RATIO -> isCompared ? ratio(line) : Figures.NONE;
            case INTERVAL -> isCompared ? interval(line) : "";
        };
    }

    private static String text(final String name, final SuiteLine line, final boolean isCompared) {
        return switch (name) {
            case "transport" -> line.transport();
            case VARIANT, "tcp" -> line.variant();
            case "reference" ->
                line.comparison()
                        .map(comparison -> comparison.reference().transport())
                        .orElse(Figures.NONE);
            case "verdict" ->
                line.comparison()
                        .filter(comparison -> isCompared)
                        .map(comparison -> comparison.verdict().label())
                        .orElse(Figures.NONE);
            default -> line.key().param(name);
        };
    }

    /** A number of client threads is worth a word if there are several. */
    private static String parameter(final Column column, final SuiteLine line) {
        final String value = line.key().param(column.values().get(0));
        return column.values().contains("clientThreads") && line.key().number("clientThreads") > 1
                ? value + " of " + line.key().param("clientThreads") + " threads"
                : value;
    }

    private static String theory(final SuiteLine line, final String value) {
        return line.theory().isEmpty() ? Figures.NONE : value + ' ' + line.theory();
    }

    private static String ratio(final SuiteLine line) {
        return line.comparison()
                .filter(comparison -> !isReference(comparison))
                .map(comparison -> Figures.significant(comparison.ratio().ratio()))
                .orElse(Figures.NONE);
    }

    private static String interval(final SuiteLine line) {
        final int leastPairs = line.suite().reference() == Suite.Reference.TCP ? Verdict.MIN_PAIRS : 2;
        return line.comparison()
                .filter(comparison -> !isReference(comparison))
                .map(Comparison::ratio)
                .filter(ratio -> ratio.pairs() >= leastPairs)
                .map(RunDocument::interval)
                .orElse("");
    }

    private static String interval(final PairedRatio ratio) {
        return Figures.interval(ratio.low(), ratio.high(), ratio.ratio());
    }

    private static boolean isReference(final Comparison comparison) {
        return comparison.row().equals(comparison.reference());
    }

    /** Rows without a table of their own. */
    private Grid others() {
        final Grid grid = new Grid(
                Grid.Column.left(lines.isEmpty() ? "benchmark" : "other rows"),
                Grid.Column.right("median"),
                Grid.Column.leftJoined("range"),
                Grid.Column.right(RAW_P99),
                Grid.Column.right("op/s"),
                Grid.Column.leftJoined("range"),
                Grid.Column.right("forks"),
                Grid.Column.left("valid"));
        for (final RunTable.OtherLine line : table.others()) {
            grid.add(List.of(
                    line.label(),
                    Figures.duration(line.timeNs().median()),
                    Figures.durationRange(line.timeNs()),
                    Figures.duration(line.p99Ns()),
                    Figures.count(line.perSecond().median()),
                    Figures.countRange(line.perSecond()),
                    Integer.toString(line.forks()),
                    footnotes.validity(
                            line.validity().reasons(), line.validity().remarks())));
        }
        return grid;
    }

    /** What the transports guarantee: first what all do, then what only some do and which. */
    private List<String> promises() {
        final Map<String, List<String>> promised = new LinkedHashMap<>();
        lines.stream()
                .filter(RunTable::isRoundTrip)
                .forEach(line -> promised.putIfAbsent(
                        line.transport(),
                        table.run()
                                .manifest()
                                .transport(line.transport())
                                .map(TransportEntry::guarantees)
                                .orElse(List.of())));
        if (promised.values().stream().allMatch(List::isEmpty)) {
            return List.of();
        }
        final Set<String> all = new LinkedHashSet<>();
        promised.values().forEach(all::addAll);
        final Map<String, String> some = new TreeMap<>();
        final List<String> common = new ArrayList<>();
        for (final String guarantee : all) {
            final List<String> by = promised.entrySet().stream()
                    .filter(entry -> entry.getValue().contains(guarantee))
                    .map(Map.Entry::getKey)
                    .toList();
            if (by.size() == promised.size()) {
                common.add(guarantee);
            } else {
                some.merge(String.join(", ", by), guarantee, (a, b) -> a + ", " + b);
            }
        }
        return Stream.of(
                        common.isEmpty() ? "" : (promised.size() == 1 ? "" : "all: ") + String.join(", ", common),
                        some.entrySet().stream()
                                .map(entry -> entry.getKey() + ": " + entry.getValue())
                                .collect(Collectors.joining("; ")))
                .toList();
    }

    /** How to read the columns; only what these tables need. */
    private List<String> legend() {
        final Set<String> legend = new LinkedHashSet<>();
        final List<SuiteLine> roundTrips =
                lines.stream().filter(RunTable::isRoundTrip).toList();
        if (!roundTrips.isEmpty()) {
            final boolean hasGathered = has(roundTrips, "gatheredPerSecond");
            final boolean hasEach = has(roundTrips, "eachPerSecond");
            legend.add(roundTrips.get(0).suite().legend());
            legend.add((hasGathered || hasEach ? "msg/s: one way, counted at the receiver, sends gathered" : "")
                    + (hasEach ? "; each/s: a send for each message" : "")
                    + (hasGathered || hasEach ? ". MB/s: 10^6 bytes of messages. " : "")
                    + "B/op: allocated, client/server.");
        }
        lines.forEach(line -> legend.add(line.suite().legend()));
        legend.addAll(latencyLegend());
        if (table.groups(RunTable::isRoundTrip).values().stream().anyMatch(RunDocument::isCompared)) {
            legend.add("ratio: of raw p50, paired by round, below 1 is faster; never of blocking to spinning.");
            legend.add(verdicts());
        }
        return List.copyOf(legend);
    }

    private String verdicts() {
        final List<Comparison> comparisons = lines.stream()
                .filter(RunTable::isRoundTrip)
                .flatMap(line -> line.comparison().stream())
                .toList();
        final Set<Verdict> shown = comparisons.stream().map(Comparison::verdict).collect(Collectors.toSet());
        // Those under load belong to it as well.
        final int family =
                comparisons.stream().mapToInt(Comparison::family).max().orElse(0);
        final List<String> parts = new ArrayList<>();
        if (shown.contains(Verdict.FASTER) || shown.contains(Verdict.SLOWER)) {
            parts.add(String.format(
                    Locale.ROOT,
                    "FASTER, SLOWER: p < %.2f%s",
                    Verdict.SIGNIFICANCE,
                    family > 1 ? " after Holm over " + family + " comparisons" : ""));
        }
        if (shown.contains(Verdict.EQUIVALENT)) {
            parts.add(String.format(
                    Locale.ROOT, "EQUIVALENT: interval within %.0f %%", Verdict.EQUIVALENCE_MARGIN * 100));
        }
        if (shown.contains(Verdict.INCONCLUSIVE)) {
            parts.add("INCONCLUSIVE: could be either");
        }
        if (shown.contains(Verdict.NO_VERDICT)) {
            parts.add("no verdict: needs " + Verdict.MIN_PAIRS + " forks a side and a valid reference");
        }
        if (shown.contains(Verdict.INVALID)) {
            parts.add("INVALID: see the note");
        }
        return parts.isEmpty() ? "" : String.join("; ", parts) + '.';
    }
}
