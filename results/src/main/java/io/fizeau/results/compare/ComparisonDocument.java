package io.fizeau.results.compare;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.run.RowKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text form of a comparison of runs: the summary, the verdicts and the differences of the manifests. */
final class ComparisonDocument {
    /** The number of comparisons that fit on one screen. */
    static final int MAX_SHORT_COMPARISONS = 14;

    private static final int MAX_DIFFERENCES = 8;
    private static final int MAX_VALUE_LENGTH = 34;
    private static final int MAX_NAMES = 12;

    private final RunComparison comparison;
    private final boolean isShort;
    private final RowNames rowNames;

    ComparisonDocument(final RunComparison comparison, final boolean isShort) {
        this.comparison = comparison;
        this.isShort = isShort;
        rowNames = comparison.rowNames();
    }

    Document document() {
        final Map<RowKey, List<MetricComparison>> byRow = comparison.comparisons().stream()
                .collect(Collectors.groupingBy(MetricComparison::row, LinkedHashMap::new, Collectors.toList()));
        final List<RowKey> missingRows = rowsWithOnly(byRow, Verdict.MISSING);
        final List<RowKey> addedRows = rowsWithOnly(byRow, Verdict.NO_BASELINE);
        final List<MetricComparison> sortedComparisons = comparison.comparisons().stream()
                .filter(metricComparison ->
                        !missingRows.contains(metricComparison.row()) && !addedRows.contains(metricComparison.row()))
                .sorted(Comparator.comparing(
                                (MetricComparison metricComparison) -> metricComparison.verdict() == Verdict.EQUIVALENT)
                        .thenComparing(MetricComparison::verdict)
                        .thenComparingDouble(metricComparison -> -Math.abs(metricComparison.logRegression())))
                .toList();
        final List<MetricComparison> shownComparisons = sortedComparisons.subList(
                0, isShort ? Math.min(MAX_SHORT_COMPARISONS, sortedComparisons.size()) : sortedComparisons.size());
        final Footnotes footnotes = new Footnotes();
        final List<DocumentTable> tables = shownComparisons.isEmpty()
                ? List.of()
                : List.of(new DocumentTable(
                        isShort
                                ? ComparisonTable.outcomes(shownComparisons, this::name)
                                : ComparisonTable.of(shownComparisons, this::name, footnotes)));
        final List<LabeledText> footer = new ArrayList<>();
        LabeledText.of("one side", List.of(onlyInSide("baseline", missingRows), onlyInSide("candidate", addedRows)))
                .forEach(footer::add);
        if (shownComparisons.size() < sortedComparisons.size()) {
            footer.add(new LabeledText(
                    "not shown",
                    formatVerdictCounts(sortedComparisons.subList(shownComparisons.size(), sortedComparisons.size()))
                            + "; --all shows them"));
        }
        LabeledText.of("problems", comparison.errors()).forEach(footer::add);
        LabeledText.of("differs", differences()).forEach(footer::add);
        if (isShort) {
            LabeledText.of(
                            "note",
                            shownComparisons.stream()
                                    .flatMap(shown -> shown.notes().stream())
                                    .distinct()
                                    .toList())
                    .forEach(footer::add);
        } else {
            LabeledText.of("legend", legend()).forEach(footer::add);
        }
        LabeledText.of("specs", comparison.labels().legend()).forEach(footer::add);
        return new Document(
                Document.WIDE_WIDTH,
                title(),
                Stream.concat(
                                LabeledText.of("summary", summary()),
                                LabeledText.of("all rows", List.of(rowNames.sharedText())))
                        .toList(),
                tables,
                footnotes.lines(),
                footer);
    }

    private String name(final MetricComparison metricComparison) {
        return rowNames.shortName(metricComparison.row());
    }

    private static List<RowKey> rowsWithOnly(final Map<RowKey, List<MetricComparison>> byRow, final Verdict verdict) {
        return byRow.entrySet().stream()
                .filter(row ->
                        row.getValue().stream().allMatch(metricComparison -> metricComparison.verdict() == verdict))
                .map(Map.Entry::getKey)
                .toList();
    }

    private String onlyInSide(final String side, final List<RowKey> rows) {
        return rows.isEmpty()
                ? ""
                : "only in the " + side + ": "
                        + rows.stream()
                                .limit(MAX_NAMES)
                                .map(rowNames::shortName)
                                .collect(Collectors.joining(", "))
                        + (rows.size() > MAX_NAMES ? " and " + (rows.size() - MAX_NAMES) + " more" : "");
    }

    private String title() {
        return "compare: " + describe(comparison.base()) + " (baseline) with " + describe(comparison.candidate())
                + " (candidate), " + design();
    }

    private static String describe(final ComparisonSide side) {
        return side.label() + (side.runs().size() > 1 ? " and " + (side.runs().size() - 1) + " more" : "");
    }

    private String design() {
        return comparison.design() == ComparisonDesign.RUNS
                ? comparison.base().runs().size() + " and "
                        + comparison.candidate().runs().size() + " runs, the run is the sample"
                : "measured at different times";
    }

    /** Returns the number of each verdict. */
    private List<String> summary() {
        final List<String> lines = new ArrayList<>();
        lines.add(NumberFormats.pluralize(comparison.comparisons().size(), "comparison") + ": "
                + formatVerdictCounts(comparison.comparisons()) + '.');
        if (comparison.design() == ComparisonDesign.RUN_CONFOUNDED) {
            lines.add("One run per side allows no verdict, because runs of the same program differ too. Interleave"
                    + " both sides (fizeau run --against), or add runs (--more-base, --more-candidate).");
        }
        return lines;
    }

    private static String formatVerdictCounts(final List<MetricComparison> lines) {
        return lines.stream()
                .collect(Collectors.groupingBy(MetricComparison::verdict, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey().label())
                .collect(Collectors.joining(", "));
    }

    private List<String> legend() {
        final String testDescription = comparison.design() == ComparisonDesign.RUNS
                ? "Welch's t test on the log means of the runs"
                : "Welch's t test on the logarithms of the forks, within these runs only";
        return List.of(
                "baseline, candidate: geometric means over forks; ratio: candidate over baseline; CI: from "
                        + testDescription + ". " + ComparisonTable.LEGEND,
                ComparisonTable.verdictLegend(comparison.comparisons()));
    }

    private List<String> differences() {
        final List<ManifestDifference> allDifferences = comparison.differences();
        final List<String> lines = new ArrayList<>();
        allDifferences.stream()
                .limit(MAX_DIFFERENCES)
                .forEach(difference -> lines.add(difference.field() + ": " + abbreviate(difference.base(), difference)
                        + " -> " + abbreviate(difference.candidate(), difference)));
        if (allDifferences.size() > MAX_DIFFERENCES) {
            lines.add("and " + (allDifferences.size() - MAX_DIFFERENCES) + " more (--format json has all)");
        }
        if (allDifferences.isEmpty()) {
            lines.add(isWithoutManifest() ? "unknown: a side has no manifest" : "no relevant differences");
        }
        return lines;
    }

    private boolean isWithoutManifest() {
        return comparison.base().runs().stream().noneMatch(run -> run.hasManifest())
                || comparison.candidate().runs().stream().noneMatch(run -> run.hasManifest());
    }

    /** Abbreviates a long value to the part where the baseline's and the candidate's values first differ. */
    private static String abbreviate(final String value, final ManifestDifference difference) {
        if (value.isEmpty()) {
            return "(none)";
        }
        if (value.length() <= MAX_VALUE_LENGTH) {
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
