package io.fizeau.results.compare;

import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Footnotes;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.Basis;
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

    private static final int MAX_SENTENCES = 5;
    private static final int MAX_DIFFERENCES = 8;
    private static final int MAX_VALUE_LENGTH = 34;
    private static final int MAX_NAMES = 12;

    private final RunComparison comparison;
    private final boolean isShort;
    private final RowNames names;

    ComparisonDocument(final RunComparison comparison, final boolean isShort) {
        this.comparison = comparison;
        this.isShort = isShort;
        names = comparison.rowNames();
    }

    Document document() {
        final Map<RowKey, List<MetricComparison>> byRow = comparison.comparisons().stream()
                .collect(Collectors.groupingBy(MetricComparison::row, LinkedHashMap::new, Collectors.toList()));
        final List<RowKey> missing = rowsWithOnly(byRow, Verdict.MISSING);
        final List<RowKey> added = rowsWithOnly(byRow, Verdict.NO_BASELINE);
        final List<MetricComparison> ranked = comparison.comparisons().stream()
                .filter(line -> !missing.contains(line.row()) && !added.contains(line.row()))
                .sorted(Comparator.comparing((MetricComparison line) -> line.verdict() == Verdict.EQUIVALENT)
                        .thenComparing(MetricComparison::verdict)
                        .thenComparingDouble(line -> -Math.abs(line.logRegression())))
                .toList();
        final List<MetricComparison> shown =
                ranked.subList(0, isShort ? Math.min(MAX_SHORT_COMPARISONS, ranked.size()) : ranked.size());
        final Footnotes footnotes = new Footnotes();
        final List<DocumentTable> tables = shown.isEmpty()
                ? List.of()
                : List.of(new DocumentTable(ComparisonTable.of(shown, line -> names.of(line.row()), footnotes)));
        final List<LabeledText> footer = new ArrayList<>();
        LabeledText.of("one side", List.of(onlyInSide("baseline", missing), onlyInSide("candidate", added)))
                .forEach(footer::add);
        if (shown.size() < ranked.size()) {
            footer.add(new LabeledText(
                    "not shown", counts(ranked.subList(shown.size(), ranked.size())) + "; --all shows them"));
        }
        LabeledText.of("problems", comparison.problems()).forEach(footer::add);
        LabeledText.of("differs", differences()).forEach(footer::add);
        LabeledText.of("legend", legend()).forEach(footer::add);
        return new Document(
                Document.WIDE_WIDTH,
                title(),
                Stream.concat(
                                LabeledText.of("summary", summary(shown)),
                                LabeledText.of("all rows", List.of(names.shared())))
                        .toList(),
                tables,
                footnotes.lines(),
                footer);
    }

    private static List<RowKey> rowsWithOnly(final Map<RowKey, List<MetricComparison>> byRow, final Verdict verdict) {
        return byRow.entrySet().stream()
                .filter(row -> row.getValue().stream().allMatch(line -> line.verdict() == verdict))
                .map(Map.Entry::getKey)
                .toList();
    }

    private String onlyInSide(final String side, final List<RowKey> rows) {
        return rows.isEmpty()
                ? ""
                : "only in the " + side + ": "
                        + rows.stream().limit(MAX_NAMES).map(names::of).collect(Collectors.joining(", "))
                        + (rows.size() > MAX_NAMES ? " and " + (rows.size() - MAX_NAMES) + " more" : "");
    }

    private String title() {
        return "compare: " + describe(comparison.base()) + " (baseline) with " + describe(comparison.candidate())
                + " (candidate), " + design();
    }

    private static String describe(final ComparisonSide side) {
        return side.label()
                + (side.sessions().size() > 1 ? " and " + (side.sessions().size() - 1) + " more" : "");
    }

    private String design() {
        return switch (comparison.design()) {
            case PAIRED, SEQUENTIAL -> "interleaved, paired by round";
            case SESSIONS ->
                comparison.base().sessions().size() + " and "
                        + comparison.candidate().sessions().size() + " sessions, the session is the sample";
            case SESSION_CONFOUNDED -> "measured at different times";
        };
    }

    /** Returns the number of each verdict, and a sentence for each of the largest significant differences. */
    private List<String> summary(final List<MetricComparison> shown) {
        final List<String> lines = new ArrayList<>();
        lines.add(NumberFormats.pluralize(comparison.comparisons().size(), "comparison") + ": "
                + counts(comparison.comparisons()) + '.');
        shown.stream()
                .filter(line -> line.verdict().isDifference())
                .limit(isShort ? MAX_SENTENCES : shown.size())
                .forEach(line -> lines.add(
                        names.of(line.row()) + " is " + line.verdict().label() + ": " + line.valuesText() + '.'));
        if (comparison.design() == ComparisonDesign.SESSION_CONFOUNDED) {
            lines.add(
                    "One session per side allows no verdict, because sessions of the same program differ too. Interleave"
                            + " both sides (fizeau run --against), or add sessions (--more-base, --more-candidate).");
        }
        return lines;
    }

    private static String counts(final List<MetricComparison> lines) {
        return lines.stream()
                .collect(Collectors.groupingBy(MetricComparison::verdict, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey().label())
                .collect(Collectors.joining(", "));
    }

    private List<String> legend() {
        final String test = switch (comparison.design()) {
            case PAIRED, SEQUENTIAL -> "the paired t test on the logarithms of the rounds";
            case SESSIONS -> "Welch's t test on the log means of the sessions";
            case SESSION_CONFOUNDED -> "Welch's t test on the logarithms of the forks, within these sessions only";
        };
        return List.of(
                "baseline, candidate: geometric means over forks; ratio: candidate over baseline; CI: from " + test
                        + ". " + ComparisonTable.LEGEND + ' ' + Basis.LEGEND,
                ComparisonTable.verdictLegend(comparison.comparisons()));
    }

    private List<String> differences() {
        final List<ManifestDifference> all = comparison.differences();
        final List<String> lines = new ArrayList<>();
        all.stream()
                .limit(MAX_DIFFERENCES)
                .forEach(difference -> lines.add(difference.field() + ": " + abbreviate(difference.base(), difference)
                        + " -> " + abbreviate(difference.candidate(), difference)));
        if (all.size() > MAX_DIFFERENCES) {
            lines.add("and " + (all.size() - MAX_DIFFERENCES) + " more (--format json has all)");
        }
        if (all.isEmpty()) {
            lines.add(isWithoutManifest() ? "unknown: a side has no manifest" : "no relevant differences");
        }
        return lines;
    }

    private boolean isWithoutManifest() {
        return comparison.base().sessions().stream().noneMatch(run -> run.hasManifest())
                || comparison.candidate().sessions().stream().noneMatch(run -> run.hasManifest());
    }

    /** Abbreviates a long value to the part where it first differs from the other one. */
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
        final int from = Math.max(0, Math.min(commonPrefixLength - 8, value.length() - MAX_VALUE_LENGTH));
        final int to = Math.min(value.length(), from + MAX_VALUE_LENGTH);
        return (from > 0 ? "..." : "") + value.substring(from, to) + (to < value.length() ? "..." : "");
    }
}
