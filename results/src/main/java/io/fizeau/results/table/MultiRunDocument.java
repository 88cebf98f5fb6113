package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonDesign;
import io.fizeau.results.compare.ComparisonTable;
import io.fizeau.results.compare.ManifestDifference;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.NamedRun;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.SpecLabels;
import io.fizeau.results.table.AlignedTable.Cell;
import io.fizeau.results.table.AlignedTable.Kind;
import io.fizeau.results.table.MultiRunTable.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text form of a comparison of runs: the summary, the sides against the first, and the runs side by side. The full form lists
 * every run and metric, with all statistics. Not thread-safe.
 */
final class MultiRunDocument {
    /** The number of comparisons between two sides that fit on one screen. */
    private static final int MAX_SHORT_COMPARISONS = 14;

    private static final int MAX_SHORT_LINES = 5;
    private static final int MAX_SHORT_DIFFERENCES = 4;
    private static final int MAX_VALUE_LENGTH = 50;
    private static final int MAX_NAMES = 8;
    private static final int MAX_NAME_WIDTH = 44;

    private static final String SINGLE_RUN_NOTE =
            "A side of one run allows no verdict: add runs, or use run --against.";

    private final MultiRunTable table;
    private final MultiRunEvaluation evaluation;
    private final boolean isAbridged;
    private final List<AlignedTable> mainTables;
    private final Footnotes footnotes = new Footnotes();
    private final List<String> comparisonNotes = new ArrayList<>();

    MultiRunDocument(final MultiRunTable table, final boolean isAbridged) {
        this.table = table;
        this.isAbridged = isAbridged;
        evaluation = table.evaluation();
        mainTables = table.tables().stream()
                .filter(each -> each.kind() != Kind.SWEEP_STEPS)
                .toList();
    }

    Document document() {
        final List<NamedRun> runs = evaluation.runs();
        final boolean hasOneRunPerSide = evaluation.sides().size() == runs.size();
        final List<DocumentTable> tables = new ArrayList<>();
        for (final RunComparison sides : evaluation.sideComparisons()) {
            if (isAbridged && hasOneRunPerSide) {
                addNotes(sides, sides.comparisons().stream().filter(this::isInMainTables));
            } else if (!sides.comparisons().isEmpty()) {
                tables.add(sidesTable(sides));
            }
        }
        final List<String> notes = new ArrayList<>();
        if (isAbridged) {
            // The table of two sides already has the values of rows without pairs.
            final List<AlignedTable> shown = mainTables.stream()
                    .filter(each -> !comparesAllSides(tables)
                            || each.kind() == Kind.MAX_RATES
                            || !each.baselines().isEmpty())
                    .toList();
            final SideBySideTables layout = SideBySideTables.of(shown, runs);
            tables.addAll(layout.tables());
            final boolean hasRatios = hasOneRunPerSide
                    && !layout.hasRanges()
                    && cells(shown).anyMatch(cell -> !Double.isNaN(cell.ratioToFirst()));
            final String marks = marks(shown, layout.hasUnclearRatio());
            notes.add(hasOneRunPerSide ? "" : singleRunNote());
            notes.add(layout.hasRanges() ? "A column has the range over its runs." : "");
            notes.add(
                    hasRatios
                            ? Phrases.joinNonEmpty(
                                    " ",
                                    "In parentheses: compared with "
                                            + runs.get(0).name() + '.',
                                    SINGLE_RUN_NOTE,
                                    marks)
                            : marks);
        } else {
            tables.addAll(
                    hasOneRunPerSide ? 0 : tables.size(),
                    table.tables().stream().map(SideBySideTables::listing).toList());
            notes.add(singleRunNote());
        }
        notes.add(baselineNote());
        notes.addAll(limited(comparisonNotes.stream().distinct().toList(), MAX_SHORT_LINES));
        final List<LabeledText> header = new ArrayList<>();
        LabeledText.of(Document.SUMMARY_LABEL, MultiRunSummary.of(evaluation, MultiRunTable.positions(mainTables)))
                .forEach(header::add);
        LabeledText.of("runs", runDescriptions()).forEach(header::add);
        return new Document(Document.NARROW_WIDTH, title(), header, tables, footnotes.lines(), footer(notes));
    }

    private boolean comparesAllSides(final List<DocumentTable> sidesTables) {
        return !sidesTables.isEmpty()
                && sidesTables.size() == evaluation.sideComparisons().size()
                && evaluation.refusals().isEmpty();
    }

    private List<LabeledText> footer(final List<String> notes) {
        final List<String> legend = isAbridged || testedComparisons().findAny().isEmpty()
                ? List.of()
                : List.of(
                        "Between sides, the interval is that of Welch's t test on the log means of the runs. "
                                + ComparisonTable.LEGEND,
                        ComparisonTable.verdictLegend(testedComparisons().toList()));
        return Stream.of(
                        LabeledText.of("problems", evaluation.errors()),
                        LabeledText.of("invalid", limited(invalidRows(), MAX_SHORT_LINES)),
                        LabeledText.of("skipped", limited(evaluation.refusals(), MAX_SHORT_LINES)),
                        LabeledText.of("note", notes),
                        LabeledText.of("differs", differences()),
                        LabeledText.of("legend", legend),
                        LabeledText.of(
                                "specs",
                                evaluation.runs().stream()
                                        .flatMap(run -> SpecLabels.of(run.run().manifest()).legend().stream())
                                        .distinct()
                                        .toList()),
                        LabeledText.of(
                                "details",
                                List.of(isAbridged ? "--all lists every run, metric, interval and difference." : "")))
                .flatMap(lines -> lines)
                .toList();
    }

    private Stream<MetricComparison> testedComparisons() {
        return evaluation.sideComparisons().stream()
                .filter(sides -> sides.design() == ComparisonDesign.RUNS)
                .flatMap(sides -> sides.comparisons().stream());
    }

    private static Stream<Cell> cells(final List<AlignedTable> tables) {
        return tables.stream().flatMap(AlignedTable::cells);
    }

    private boolean isInMainTables(final MetricComparison comparison) {
        final Position position = table.position(comparison);
        return MultiRunTable.isLead(position, comparison.metric())
                && position.line().cells().stream()
                        .allMatch(cell -> cell.run().run().manifest().sweep().isEmpty());
    }

    private String title() {
        final List<String> sides = evaluation.sides().stream()
                .map(side -> side.label()
                        + (side.runs().size() > 1 ? " (" + side.runs().size() + " runs)" : ""))
                .toList();
        return "Comparison of " + (sides.size() > MAX_NAMES ? evaluation.runs().size() + " runs: " : "") + list(sides);
    }

    private static String list(final List<String> names) {
        return list(names, MAX_NAMES);
    }

    private static String list(final List<String> names, final int maxCount) {
        return names.stream().limit(maxCount).collect(Collectors.joining(", "))
                + (names.size() > maxCount ? " and " + (names.size() - maxCount) + " more" : "");
    }

    private List<String> limited(final List<String> lines, final int maxCount) {
        return !isAbridged || lines.size() <= maxCount
                ? lines
                : Stream.concat(
                                lines.stream().limit(maxCount - 1),
                                Stream.of("and " + (lines.size() - maxCount + 1) + " more"))
                        .toList();
    }

    /** Returns a line for each kind of machine and JVM, or in the full form for each run. */
    private List<String> runDescriptions() {
        final Map<String, List<String>> namesByText = new LinkedHashMap<>();
        for (final NamedRun run : evaluation.runs()) {
            final RunHeader header = new RunHeader(run.run());
            namesByText
                    .computeIfAbsent(
                            header.environment()
                                    + (isAbridged ? "" : "; " + run.run().name()),
                            text -> new ArrayList<>())
                    .add(run.name());
        }
        return limited(
                namesByText.entrySet().stream()
                        .map(group ->
                                (group.getValue().size() == evaluation.runs().size() ? "all" : list(group.getValue()))
                                        + ": " + group.getKey())
                        .toList(),
                MAX_SHORT_LINES);
    }

    /** Returns the table of two sides, with the worst comparisons first. */
    private DocumentTable sidesTable(final RunComparison sides) {
        final Map<RowKey, List<MetricComparison>> byRow = sides.comparisons().stream()
                .collect(Collectors.groupingBy(MetricComparison::row, LinkedHashMap::new, Collectors.toList()));
        final List<LabeledText> footer = new ArrayList<>();
        LabeledText.of(
                        "one side",
                        List.of(
                                removeRowsOfOneSide(
                                        byRow, Verdict.MISSING, sides.base().label()),
                                removeRowsOfOneSide(
                                        byRow,
                                        Verdict.NO_BASELINE,
                                        sides.candidate().label())))
                .forEach(footer::add);
        final List<MetricComparison> sorted = byRow.values().stream()
                .flatMap(List::stream)
                .sorted(Comparator.comparing((MetricComparison each) -> each.verdict() == Verdict.EQUIVALENT)
                        .thenComparing(MetricComparison::verdict)
                        .thenComparing(each -> !each.verdict().isDifference() && !isInMainTables(each))
                        .thenComparingDouble(each -> -Math.abs(each.logRegression())))
                .toList();
        final List<MetricComparison> shown =
                sorted.subList(0, isAbridged ? Math.min(MAX_SHORT_COMPARISONS, sorted.size()) : sorted.size());
        if (shown.size() < sorted.size()) {
            footer.add(new LabeledText(
                    "not shown",
                    (sides.design() == ComparisonDesign.RUNS
                                    ? MultiRunSummary.verdictCounts(sorted.subList(shown.size(), sorted.size()))
                                    : NumberFormats.pluralize(sorted.size() - shown.size(), "comparison"))
                            + "; --all shows them"));
        }
        final String title = sides.candidate().label() + " vs " + sides.base().label()
                + (sides.design() == ComparisonDesign.RUNS
                        ? ", with " + sides.candidate().runs().size() + " and "
                                + sides.base().runs().size() + " runs as the samples"
                        : "");
        return new DocumentTable(
                title,
                !isAbridged && sides.design() == ComparisonDesign.RUNS
                        ? ComparisonTable.of(shown, each -> table.position(each).fullName(), footnotes)
                        : outcomes(sides, shown),
                footer);
    }

    private String removeRowsOfOneSide(
            final Map<RowKey, List<MetricComparison>> byRow, final Verdict verdict, final String side) {
        final Predicate<List<MetricComparison>> isOfOneSide =
                row -> row.stream().allMatch(comparison -> comparison.verdict() == verdict);
        final List<String> names = byRow.values().stream()
                .filter(isOfOneSide)
                .map(row -> table.position(row.get(0)).fullName())
                .toList();
        byRow.values().removeIf(isOfOneSide);
        return names.isEmpty() ? "" : "only in " + side + ": " + list(names);
    }

    private Grid outcomes(final RunComparison sides, final List<MetricComparison> comparisons) {
        final Grid grid = new Grid(
                GridColumn.left(""),
                GridColumn.left("metric"),
                GridColumn.right(sides.base().label()),
                GridColumn.right(sides.candidate().label()),
                GridColumn.left("vs " + sides.base().label()
                        + (sides.design() == ComparisonDesign.RUNS
                                ? " (" + sides.comparisons().get(0).intervalHeading() + ')'
                                : "")));
        grid.limitFirstColumn(MAX_NAME_WIDTH);
        final Map<String, List<MetricComparison>> byScenario = comparisons.stream()
                .collect(Collectors.groupingBy(
                        each -> table.position(each).section().title(), LinkedHashMap::new, Collectors.toList()));
        byScenario.forEach((scenario, ofScenario) -> {
            if (!scenario.isEmpty() || byScenario.size() > 1) {
                grid.addHeading(scenario);
            }
            for (final MetricComparison each : ofScenario) {
                grid.add(
                        List.of(
                                "  " + table.position(each).line().name(),
                                each.metric().id(),
                                each.baselineValue().textWithWideRange(),
                                each.value().textWithWideRange(),
                                each.outcomeText()),
                        each.highlight());
            }
        });
        addNotes(sides, comparisons.stream());
        return grid;
    }

    /** Collects the notes of comparisons between sides. An invalid row has its own line. */
    private void addNotes(final RunComparison sides, final Stream<MetricComparison> comparisons) {
        final Map<String, List<String>> rowsByNote = new LinkedHashMap<>();
        comparisons
                .filter(each -> each.reportedRatio() > 0)
                .forEach(each -> each.notes()
                        .forEach(note -> rowsByNote
                                .computeIfAbsent(note, any -> new ArrayList<>())
                                .add(table.position(each).line().name())));
        rowsByNote.forEach((note, rows) -> comparisonNotes.add(sides.candidate().label() + " vs "
                + sides.base().label() + ", " + list(rows.stream().distinct().toList()) + ": " + note + '.'));
    }

    private String singleRunNote() {
        final boolean isConfounded = evaluation.sideComparisons().stream()
                .anyMatch(sides -> sides.design() == ComparisonDesign.RUN_CONFOUNDED
                        && !sides.comparisons().isEmpty());
        return isConfounded ? SINGLE_RUN_NOTE : "";
    }

    private static String marks(final List<AlignedTable> tables, final boolean hasUnclearRatio) {
        final String text = Phrases.joinNonEmpty(
                "; ",
                hasUnclearRatio ? SideBySideTables.UNCLEAR_MARK + " marks a ratio without a clear verdict" : "",
                cells(tables).anyMatch(cell -> cell.value().isUncertain()) ? "~ marks an uncertain value" : "");
        return text.isEmpty() ? "" : text + '.';
    }

    private String baselineNote() {
        if (!evaluation.runsWithoutBaseline().isEmpty()) {
            return "The selected baseline is not in " + list(evaluation.runsWithoutBaseline()) + '.';
        }
        final boolean baselinesDiffer = mainTables.stream()
                .flatMap(AlignedTable::lines)
                .anyMatch(line -> line.cells().stream()
                                .filter(cell ->
                                        cell.isBaseline() || cell.paired().isPresent())
                                .map(Cell::baseline)
                                .distinct()
                                .count()
                        > 1);
        return baselinesDiffer ? "The runs have different baselines; --baseline selects one for all." : "";
    }

    private List<String> invalidRows() {
        final Map<String, List<String>> rowsByReason = new LinkedHashMap<>();
        for (final Position position : MultiRunTable.positions(mainTables)) {
            for (final Cell cell : position.line().cells()) {
                cell.validity()
                        .firstReason()
                        .ifPresent(reason -> rowsByReason
                                .computeIfAbsent(reason.text(), any -> new ArrayList<>())
                                .add(position.fullName() + " in " + cell.run().name()));
            }
        }
        return rowsByReason.entrySet().stream()
                .map(reason -> list(reason.getValue()) + ": " + reason.getKey())
                .toList();
    }

    private List<String> differences() {
        final List<RunComparison> all = evaluation.sideComparisons();
        final List<String> fields = all.stream()
                .flatMap(sides -> sides.differences().stream())
                .sorted(ManifestDifference.SETUP_FIRST)
                .map(ManifestDifference::field)
                .distinct()
                .toList();
        if (fields.isEmpty()) {
            final boolean isKnown =
                    evaluation.runs().stream().allMatch(run -> run.run().hasManifest());
            return List.of(isKnown && !all.isEmpty() ? "no relevant differences" : "");
        }
        if (isAbridged && all.size() > 1) {
            return List.of(list(fields, MAX_SHORT_DIFFERENCES));
        }
        final List<String> lines = new ArrayList<>();
        for (final RunComparison sides : all) {
            final String prefix = all.size() > 1 ? sides.candidate().label() + ": " : "";
            sides.differences()
                    .forEach(difference -> lines.add(prefix + difference.field() + ": "
                            + abbreviate(difference.base(), difference) + " -> "
                            + abbreviate(difference.candidate(), difference)));
        }
        return isAbridged && fields.size() > MAX_SHORT_DIFFERENCES
                ? List.of(lines.getFirst(), list(fields.subList(1, fields.size()), MAX_SHORT_DIFFERENCES))
                : lines;
    }

    /** Abbreviates a long value to the part where the baseline's and the candidate's values first differ. */
    private String abbreviate(final String value, final ManifestDifference difference) {
        if (value.isEmpty()) {
            return "(none)";
        }
        if (!isAbridged || value.length() <= MAX_VALUE_LENGTH) {
            return value;
        }
        int commonPrefixLength = 0;
        final int minLength =
                Math.min(difference.base().length(), difference.candidate().length());
        while (commonPrefixLength < minLength
                && difference.base().charAt(commonPrefixLength)
                        == difference.candidate().charAt(commonPrefixLength)) {
            commonPrefixLength++;
        }
        final int startIndex = Math.max(0, Math.min(commonPrefixLength - 8, value.length() - MAX_VALUE_LENGTH));
        final int endIndex = Math.min(value.length(), startIndex + MAX_VALUE_LENGTH);
        return (startIndex > 0 ? "..." : "")
                + value.substring(startIndex, endIndex)
                + (endIndex < value.length() ? "..." : "");
    }
}
