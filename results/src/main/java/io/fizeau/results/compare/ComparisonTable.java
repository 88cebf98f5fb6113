package io.fizeau.results.compare;

import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.stats.RankComparison;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The tables with one line per comparison. Stateless. */
public final class ComparisonTable {
    /** The legend of the statistics. */
    public static final String LEGEND =
            "rank p: Wilcoxon if paired, else Mann-Whitney; delta: Cliff's; MDE: minimum detectable effect at 80 % power.";

    /** The name of {@link MetricComparison#boundText}. */
    static final String BOUND_HEADING = "worst case";

    private static final double MIN_DISPLAYED_P = 0.001;

    private ComparisonTable() {}

    /**
     * Returns the table with all statistics.
     *
     * @param nameFunction returns the heading under which a comparison is listed.
     */
    public static Grid of(
            final List<MetricComparison> comparisons,
            final Function<MetricComparison, String> nameFunction,
            final Footnotes footnotes) {
        final Grid grid = new Grid(
                GridColumn.left("row, metric"),
                GridColumn.right("baseline"),
                GridColumn.right("candidate"),
                GridColumn.right("ratio"),
                GridColumn.leftJoined(intervalHeading(comparisons)),
                GridColumn.right("p"),
                GridColumn.right("rank p"),
                GridColumn.right("delta"),
                GridColumn.right("MDE"),
                GridColumn.left("verdict"));
        comparisons.stream()
                .collect(Collectors.groupingBy(nameFunction, LinkedHashMap::new, Collectors.toList()))
                .forEach((name, rowComparisons) -> {
                    grid.addHeading(name);
                    rowComparisons.forEach(
                            comparison -> grid.add(cells(comparison, footnotes), comparison.highlight()));
                });
        return grid;
    }

    /** Returns the default table of two builds: one line per comparison, with its outcome in words. */
    public static Grid outcomes(
            final List<MetricComparison> comparisons, final Function<MetricComparison, String> nameFunction) {
        final List<GridColumn> columns = new ArrayList<>(List.of(
                GridColumn.left("benchmark"),
                GridColumn.left("metric"),
                GridColumn.right("baseline"),
                GridColumn.right("candidate"),
                GridColumn.left("vs baseline (" + intervalHeading(comparisons) + ')')));
        final Optional<GridColumn> boundColumn = boundColumn(comparisons);
        boundColumn.ifPresent(columns::add);
        final Grid grid = new Grid(columns.toArray(GridColumn[]::new));
        for (final MetricComparison comparison : comparisons) {
            final List<String> cells = new ArrayList<>(List.of(
                    nameFunction.apply(comparison),
                    comparison.metric().id(),
                    comparison.baselineValue().textWithWideRange(),
                    comparison.value().textWithWideRange(),
                    comparison.outcomeText()));
            boundColumn.ifPresent(column -> cells.add(comparison.boundText()));
            grid.add(cells, comparison.highlight());
        }
        return grid;
    }

    /** Returns the column for {@link MetricComparison#boundText}; empty without a gate, or if no comparison has a bound. */
    public static Optional<GridColumn> boundColumn(final List<MetricComparison> comparisons) {
        return comparisons.stream()
                .filter(comparison -> comparison.checks().failOnRegression()
                        && !comparison.boundText().isEmpty())
                .findFirst()
                .map(comparison -> GridColumn.right(BOUND_HEADING));
    }

    static String intervalHeading(final List<MetricComparison> comparisons) {
        return comparisons.stream()
                .map(MetricComparison::intervalHeading)
                .distinct()
                .sorted()
                .reduce((a, b) -> a.replace(" CI", " or ") + b)
                .orElse("CI");
    }

    /** Returns one sentence that explains the verdicts that occur; empty if there are none. */
    public static String verdictLegend(final List<MetricComparison> comparisons) {
        final String text = Arrays.stream(Verdict.values())
                .filter(verdict -> verdict != Verdict.INVALID && verdict != Verdict.INVALID_BASELINE)
                .filter(verdict -> comparisons.stream().anyMatch(comparison -> comparison.verdict() == verdict))
                .collect(Collectors.groupingBy(
                        Verdict::explanation,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                verdict -> switch (verdict) {
                                    case WORSE -> "slower, worse";
                                    case BETTER -> "faster, better";
                                    case CHANGED -> "lower, higher";
                                    default -> verdict.label();
                                },
                                Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(entry -> entry.getValue() + ": " + entry.getKey())
                .collect(Collectors.joining("; "));
        return text.isEmpty() ? "" : text + '.';
    }

    private static List<String> cells(final MetricComparison comparison, final Footnotes footnotes) {
        final RankComparison ranks = comparison.ranks();
        final boolean hasRatio = !comparison.isUnansweredShare();
        return List.of(
                "  " + comparison.metric().id(),
                comparison.baselineValue().text(),
                comparison.value().text(),
                NumberFormats.significant(hasRatio ? comparison.reportedRatio() : Double.NaN),
                hasRatio ? comparison.intervalText() : "",
                formatPValue(
                        comparison.verdict().isTested() ? comparison.ratio().pValue() : Double.NaN),
                formatPValue(ranks.pValue()),
                Double.isNaN(ranks.cliffsDelta())
                        ? NumberFormats.NONE
                        : String.format(Locale.ROOT, "%.2f", ranks.cliffsDelta())
                                .replace("-0.00", "0.00"),
                NumberFormats.percent(hasRatio ? comparison.detectableEffect() : Double.NaN),
                comparison.verdictText() + footnotes.references(comparison.notes().stream()));
    }

    private static String formatPValue(final double p) {
        if (Double.isNaN(p)) {
            return NumberFormats.NONE;
        }
        return p < MIN_DISPLAYED_P ? "<.001" : String.format(Locale.ROOT, "%.3f", p);
    }
}
