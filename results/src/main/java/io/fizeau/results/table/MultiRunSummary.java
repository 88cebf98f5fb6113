package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonDesign;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.compare.RunComparison;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.table.AlignedTable.Cell;
import io.fizeau.results.table.MultiRunTable.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;

/** The conclusions of a comparison of runs: the verdicts between the sides, and how well the runs agree. Stateless. */
final class MultiRunSummary {
    private static final int MAX_CONTRADICTIONS = 3;

    /** The factor from which a difference is a multiple instead of a percentage, as in an outcome. */
    private static final double MIN_FACTOR = 1.5;

    private MultiRunSummary() {}

    /** The paired cells of one row that have the same baseline. */
    private record Repetitions(Position position, List<Cell> cells) {
        List<MetricComparison> comparisons() {
            return cells.stream().flatMap(cell -> cell.paired().stream()).toList();
        }

        long verdictCount(final boolean onlyDifferences) {
            return comparisons().stream()
                    .filter(comparison ->
                            !onlyDifferences || comparison.verdict().isDifference())
                    .map(MetricComparison::verdictText)
                    .distinct()
                    .count();
        }

        boolean agree() {
            return verdictCount(false) == 1 && isClear(comparisons().get(0));
        }
    }

    static List<String> of(final MultiRunEvaluation evaluation, final List<Position> rows) {
        final List<String> lines = new ArrayList<>();
        for (final RunComparison sides : evaluation.sideComparisons()) {
            if (sides.design() == ComparisonDesign.RUNS && !sides.comparisons().isEmpty()) {
                lines.add(sides.candidate().label() + " vs " + sides.base().label() + ": "
                        + verdictCounts(sides.comparisons()) + '.');
            }
        }
        final List<Repetitions> repeated = rows.stream()
                .flatMap(row -> SideBySideTables.byBaseline(row.line()).values().stream()
                        .map(cells -> new Repetitions(row, cells)))
                .filter(repetitions -> repetitions.cells().size() > 1)
                .toList();
        lines.addAll(agreement(repeated));
        lines.add(variation(rows, repeated));
        return lines;
    }

    /** Returns a text such as {@code 2 worse, 10 same}. */
    static String verdictCounts(final List<MetricComparison> comparisons) {
        return comparisons.stream()
                .collect(Collectors.groupingBy(MetricComparison::verdict, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey().label())
                .collect(Collectors.joining(", "));
    }

    private static boolean isClear(final MetricComparison comparison) {
        return comparison.verdict().isDifference() || comparison.verdict() == Verdict.EQUIVALENT;
    }

    private static List<String> agreement(final List<Repetitions> repeated) {
        if (repeated.isEmpty()) {
            return List.of();
        }
        final List<Repetitions> contradictions =
                repeated.stream().filter(each -> each.verdictCount(true) > 1).toList();
        final long agreeingCount = repeated.stream().filter(Repetitions::agree).count();
        final List<String> lines = new ArrayList<>();
        final long otherCount = repeated.size() - agreeingCount - contradictions.size();
        lines.add("Paired verdicts: " + agreeingCount + " confirmed by every run, "
                + (otherCount > 0 ? otherCount + " unclear or mixed, " : "")
                + (contradictions.isEmpty() ? "none" : contradictions.size()) + " contradicted.");
        contradictions.stream()
                .limit(MAX_CONTRADICTIONS)
                .forEach(each ->
                        lines.add(each.position().fullName() + " is " + SideBySideTables.verdicts(each.cells()) + '.'));
        return lines;
    }

    private static String variation(final List<Position> rows, final List<Repetitions> repeated) {
        final Optional<Map.Entry<Position, Double>> widest = rows.stream()
                .map(row -> Map.entry(
                        row,
                        spread(row.line().cells().stream()
                                .filter(cell -> cell.validity().isValid()
                                        && !cell.value().isLowerBound())
                                .mapToDouble(cell -> cell.value().value()))))
                .filter(spread -> !spread.getValue().isNaN())
                .max(Comparator.comparingDouble(Map.Entry::getValue));
        if (widest.isEmpty()) {
            return "No row has comparable values in several runs.";
        }
        final double ratioSpread = repeated.stream()
                .mapToDouble(each -> spread(each.comparisons().stream().mapToDouble(MetricComparison::reportedRatio)))
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN);
        return "Between runs, values differ by up to " + amount(widest.get().getValue())
                + (Double.isNaN(ratioSpread)
                        ? ", in " + widest.get().getKey().fullName()
                        : ", and paired ratios by up to " + amount(ratioSpread))
                + '.';
    }

    /** Returns the highest positive value divided by the lowest, or NaN if there are fewer than two. */
    private static double spread(final DoubleStream values) {
        final DoubleSummaryStatistics range = values.filter(value -> value > 0).summaryStatistics();
        return range.getCount() < 2 ? Double.NaN : range.getMax() / range.getMin();
    }

    private static String amount(final double factor) {
        return factor >= MIN_FACTOR
                ? String.format(Locale.ROOT, factor < 10 ? "%.1fx" : "%.0fx", factor)
                : String.format(Locale.ROOT, factor < 1.01 ? "%.1f%%" : "%.0f%%", 100 * (factor - 1));
    }
}
