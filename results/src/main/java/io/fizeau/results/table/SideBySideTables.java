package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.NamedRun;
import io.fizeau.results.compare.OutcomeText;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.table.AlignedTable.Cell;
import io.fizeau.results.table.AlignedTable.Line;
import io.fizeau.results.table.AlignedTable.Section;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Lays out the tables of several runs. Each run has a column, with its paired ratio beside its value or, if that is too wide,
 * below it. If the runs still do not fit, a column has the range over a side, or over all runs. Immutable.
 */
final class SideBySideTables {
    /** The suffix of a ratio without a verdict. */
    static final String UNCLEAR_MARK = "?";

    private static final String INDENT = "  ";
    private static final int MAX_NAME_WIDTH = 44;
    private static final int MAX_RUNS_OF_ANY_WIDTH = 3;

    private final List<AlignedTable> tables;
    private final Function<NamedRun, String> columnOfRun;
    private final List<String> columnsOfRuns;
    private final List<String> columns;
    private final boolean hasRanges;
    private final boolean isStacked;

    private SideBySideTables(
            final List<AlignedTable> tables,
            final List<NamedRun> runs,
            final Function<NamedRun, String> columnOfRun,
            final boolean isStacked) {
        this.tables = tables;
        this.columnOfRun = columnOfRun;
        this.isStacked = isStacked;
        columnsOfRuns = runs.stream().map(columnOfRun).toList();
        columns = columnsOfRuns.stream().distinct().toList();
        hasRanges = columns.size() < runs.size();
    }

    /** Returns the most detailed layout that fits. */
    static SideBySideTables of(final List<AlignedTable> tables, final List<NamedRun> runs) {
        final List<Function<NamedRun, String>> groupings = runs.size() <= MAX_RUNS_OF_ANY_WIDTH
                ? List.of(NamedRun::name)
                : List.of(NamedRun::name, NamedRun::side, run -> "all " + runs.size() + " runs");
        for (final Function<NamedRun, String> grouping : groupings) {
            for (final boolean isStacked : List.of(false, true)) {
                final SideBySideTables layout = new SideBySideTables(tables, runs, grouping, isStacked);
                if (layout.tables().stream().allMatch(table -> table.grid().width() <= Document.NARROW_WIDTH)) {
                    return layout;
                }
            }
        }
        return new SideBySideTables(tables, runs, groupings.get(groupings.size() - 1), true);
    }

    /** Returns whether a column summarises several runs. */
    boolean hasRanges() {
        return hasRanges;
    }

    /** Returns whether any ratio has the {@link #UNCLEAR_MARK}. */
    boolean hasUnclearRatio() {
        return tables.stream()
                .flatMap(AlignedTable::lines)
                .flatMap(line -> byBaseline(line).values().stream())
                .flatMap(cells -> columns.stream().map(column -> pairedRatio(inColumn(cells, column))))
                .anyMatch(text -> text.endsWith(UNCLEAR_MARK));
    }

    List<DocumentTable> tables() {
        return tables.stream()
                .map(table -> new DocumentTable(title(table), grid(table), List.of()))
                .toList();
    }

    private static String title(final AlignedTable table) {
        return Phrases.joinNonEmpty(
                ": ",
                table.title(),
                hasOneMetric(table) ? table.sections().get(0).metric().label() : "");
    }

    private static boolean hasOneMetric(final AlignedTable table) {
        return table.sections().stream()
                        .map(section -> section.metric().label())
                        .distinct()
                        .count()
                == 1;
    }

    private static void addHeading(final Grid grid, final AlignedTable table, final Section section) {
        final String heading = Phrases.joinNonEmpty(
                ": ",
                section.heading(),
                hasOneMetric(table) ? "" : section.metric().label());
        if (!heading.isEmpty() || table.sections().size() > 1) {
            grid.addHeading(heading);
        }
    }

    private Grid grid(final AlignedTable table) {
        final List<String> baselines = table.baselines();
        // Only a line of its own can name the baseline of a ratio.
        final boolean isBelow = !baselines.isEmpty() && (isStacked || baselines.size() > 1);
        final List<GridColumn> gridColumns = new ArrayList<>(List.of(GridColumn.left("")));
        final List<String> columnsWithRatio = table.cells()
                .filter(cell -> !ratioToFirst(List.of(cell)).isEmpty())
                .map(cell -> columnOfRun.apply(cell.run()))
                .toList();
        for (final String column : columns) {
            gridColumns.add(isBelow ? GridColumn.left(column) : GridColumn.right(column));
            if (!isBelow && columnsWithRatio.contains(column)) {
                gridColumns.add(GridColumn.leftJoined(""));
            }
            if (!isBelow && !baselines.isEmpty()) {
                gridColumns.add(GridColumn.leftJoined(""));
            }
        }
        if (!baselines.isEmpty()) {
            gridColumns.add(GridColumn.left(
                    isBelow || baselines.get(0).length() > OutcomeTable.MAX_SHORT_NAME
                            ? "verdicts"
                            : "vs " + baselines.get(0)));
        }
        final Grid grid = new Grid(gridColumns.toArray(GridColumn[]::new));
        for (final Section section : table.sections()) {
            addHeading(grid, table, section);
            for (final Line line : section.lines()) {
                if (isBelow) {
                    addStacked(grid, line);
                } else {
                    addInline(grid, line, columnsWithRatio, !baselines.isEmpty());
                }
            }
        }
        if (grid.width() > Document.NARROW_WIDTH) {
            grid.limitFirstColumn(MAX_NAME_WIDTH);
        }
        return grid;
    }

    private void addInline(
            final Grid grid, final Line line, final List<String> columnsWithRatio, final boolean hasPairs) {
        final List<String> texts = new ArrayList<>(List.of(INDENT + line.name()));
        for (final String column : columns) {
            final List<Cell> cells = inColumn(line.cells(), column);
            texts.add(value(cells));
            if (columnsWithRatio.contains(column)) {
                texts.add(ratioToFirst(cells));
            }
            if (hasPairs) {
                texts.add(' ' + pairedRatio(cells));
            }
        }
        if (hasPairs) {
            texts.add(verdicts(line.pairedCells()));
        }
        grid.add(texts, highlight(line.pairedCells()));
    }

    private void addStacked(final Grid grid, final Line line) {
        grid.add(texts(
                INDENT + line.name(),
                line.cells(),
                cells -> Phrases.joinNonEmpty(" ", value(cells), ratioToFirst(cells)),
                line.cells().stream().allMatch(Cell::isBaseline) ? "baseline" : ""));
        byBaseline(line)
                .forEach((baseline, cells) -> grid.add(
                        texts(
                                INDENT + INDENT + "vs " + baseline,
                                cells,
                                SideBySideTables::pairedRatio,
                                verdicts(cells)),
                        highlight(cells)));
    }

    /** Groups the paired cells of a row by the name of their baseline. */
    static Map<String, List<Cell>> byBaseline(final Line line) {
        return line.pairedCells().stream()
                .collect(Collectors.groupingBy(Cell::baseline, LinkedHashMap::new, Collectors.toList()));
    }

    private List<String> texts(
            final String first, final List<Cell> cells, final Function<List<Cell>, String> text, final String last) {
        final List<String> texts = new ArrayList<>(List.of(first));
        columns.forEach(column -> texts.add(text.apply(inColumn(cells, column))));
        texts.add(last);
        return texts;
    }

    private List<Cell> inColumn(final List<Cell> cells, final String column) {
        return cells.stream()
                .filter(cell -> columnOfRun.apply(cell.run()).equals(column))
                .toList();
    }

    /** Returns a value, or the range of the valid values and their number. A wide range of any run's forks adds that of all. */
    private String value(final List<Cell> cells) {
        if (!hasRanges) {
            return cells.isEmpty() ? NumberFormats.NONE : value(cells.get(0));
        }
        final List<Cell> valid = cells.stream()
                .filter(cell -> cell.validity().isValid() && cell.value().isPresent())
                .sorted(Comparator.comparingDouble(cell -> cell.value().value()))
                .toList();
        if (valid.isEmpty()) {
            return cells.stream().allMatch(cell -> cell.validity().isValid()) ? NumberFormats.NONE : "invalid";
        }
        final String low = valid.get(0).value().text();
        final String high = valid.get(valid.size() - 1).value().text();
        final MetricValue extremes = MetricValue.of(
                valid.get(0).value().metric(),
                valid.stream()
                        .map(cell -> cell.value().forks())
                        .flatMapToDouble(forks -> DoubleStream.of(forks.min(), forks.max()))
                        .toArray());
        final boolean hasWideRange =
                valid.stream().anyMatch(cell -> !cell.value().wideRangeText().isEmpty());
        final boolean isInAllRuns = valid.size()
                == Collections.frequency(
                        columnsOfRuns, columnOfRun.apply(cells.get(0).run()));
        return (low.equals(high) ? low : low + " to " + high)
                + (isInAllRuns ? "" : " in " + NumberFormats.pluralize(valid.size(), "run"))
                + (hasWideRange
                        ? " (forks "
                                + extremes.withGeometricMean(valid.get(valid.size() - 1)
                                                .value()
                                                .value())
                                        .rangeText() + ')'
                        : "");
    }

    private static String value(final Cell cell) {
        return cell.validity().isValid() ? cell.value().textWithWideRange() : "invalid";
    }

    private String ratioToFirst(final List<Cell> cells) {
        return hasRanges || cells.isEmpty() || Double.isNaN(cells.get(0).ratioToFirst())
                ? ""
                : '('
                        + OutcomeText.untestedChange(
                                cells.get(0).value().metric(), cells.get(0).ratioToFirst())
                        + ')';
    }

    private static String pairedRatio(final List<Cell> cells) {
        final List<MetricComparison> comparisons = comparisons(cells)
                .filter(comparison -> comparison.reportedRatio() > 0)
                .sorted(Comparator.comparingDouble(MetricComparison::logRegression))
                .toList();
        if (comparisons.isEmpty()) {
            return !cells.isEmpty() && cells.stream().allMatch(Cell::isBaseline) ? "baseline" : "";
        }
        final MetricComparison best = comparisons.get(0);
        if (comparisons.size() > 1) {
            return best.changeRangeInWords(comparisons.get(comparisons.size() - 1))
                    + (comparisons.stream().allMatch(SideBySideTables::isUnclear) ? UNCLEAR_MARK : "");
        }
        return isUnclear(best) || best.verdict().isDifference()
                ? best.changeInWords() + (isUnclear(best) ? UNCLEAR_MARK : "")
                : best.verdictText() + " (" + OutcomeText.untestedChange(best.metric(), best.reportedRatio()) + ')';
    }

    /** Returns whether there is a ratio without a verdict, which the table of a run calls unclear too. */
    private static boolean isUnclear(final MetricComparison comparison) {
        return comparison.reportedRatio() > 0
                && !comparison.verdict().isDifference()
                && comparison.verdict() != Verdict.EQUIVALENT
                && comparison.verdict() != Verdict.NOT_TESTED;
    }

    private static Stream<MetricComparison> comparisons(final List<Cell> cells) {
        return cells.stream().flatMap(cell -> cell.paired().stream());
    }

    /** Returns a text such as {@code slower in 2 runs, unclear in 1 run}, with the most frequent verdict first. */
    static String verdicts(final List<Cell> cells) {
        return comparisons(cells)
                .map(each -> isUnclear(each) ? Verdict.INCONCLUSIVE.label() : each.verdictText())
                .collect(Collectors.groupingBy(Function.identity(), LinkedHashMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(count -> count.getKey() + " in " + NumberFormats.pluralize(count.getValue(), "run"))
                .collect(Collectors.joining(", "));
    }

    private static Highlight highlight(final List<Cell> cells) {
        final List<Highlight> highlights =
                comparisons(cells).map(MetricComparison::highlight).distinct().toList();
        return highlights.size() > 1 ? Highlight.UNCLEAR : highlights.isEmpty() ? Highlight.NONE : highlights.get(0);
    }

    /** Returns a table with a line for each run of each row, and the confidence interval of each paired ratio. */
    static DocumentTable listing(final AlignedTable table) {
        final boolean hasPairs = !table.baselines().isEmpty();
        final Grid grid = hasPairs
                ? new Grid(
                        GridColumn.left("row, run"),
                        GridColumn.right("value"),
                        GridColumn.left("baseline"),
                        GridColumn.left("level"),
                        GridColumn.left("within the run"))
                : new Grid(GridColumn.left("row, run"), GridColumn.right("value"));
        for (final Section section : table.sections()) {
            addHeading(grid, table, section);
            for (final Line line : section.lines()) {
                grid.addHeading(Phrases.joinNonEmpty(
                        ": ", INDENT + line.name(), byBaseline(line).size() == 1 ? verdicts(line.pairedCells()) : ""));
                for (final Cell cell : line.cells()) {
                    final List<String> texts = List.of(
                            INDENT + INDENT + cell.run().name(),
                            value(cell),
                            cell.baseline(),
                            cell.paired()
                                    .filter(comparison -> comparison.verdict().isTested())
                                    .map(MetricComparison::intervalHeading)
                                    .orElse(""),
                            cell.paired()
                                    .map(MetricComparison::outcomeText)
                                    .orElse(cell.isBaseline() ? "baseline" : ""));
                    grid.add(texts.subList(0, grid.columns().size()), highlight(List.of(cell)));
                }
            }
        }
        return new DocumentTable(title(table), grid, List.of());
    }
}
