package io.fizeau.results.compare;

import io.fizeau.results.compare.RunComparison.ManifestDifference;
import io.fizeau.results.compare.RunComparison.Side;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Document.Fact;
import io.fizeau.results.document.Document.Footnotes;
import io.fizeau.results.document.Figures;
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
    static final int ONE_SCREEN = 14;

    private static final int MAX_SENTENCES = 5;
    private static final int MOST_DIFFERENCES = 8;
    private static final int MOST_OF_A_VALUE = 34;
    private static final int MOST_NAMES = 12;

    private final RunComparison comparison;
    private final boolean isShort;
    private final RowNames names;

    ComparisonDocument(final RunComparison comparison, final boolean isShort) {
        this.comparison = comparison;
        this.isShort = isShort;
        names = comparison.rowNames();
    }

    Document document() {
        final Map<RowKey, List<Comparison>> byRow = comparison.comparisons().stream()
                .collect(Collectors.groupingBy(Comparison::row, LinkedHashMap::new, Collectors.toList()));
        final List<RowKey> missing = rowsWithOnly(byRow, Verdict.MISSING);
        final List<RowKey> added = rowsWithOnly(byRow, Verdict.NO_BASELINE);
        final List<Comparison> ranked = comparison.comparisons().stream()
                .filter(line -> !missing.contains(line.row()) && !added.contains(line.row()))
                .sorted(Comparator.comparing((Comparison line) -> line.verdict() == Verdict.EQUIVALENT)
                        .thenComparing(Comparison::verdict)
                        .thenComparingDouble(line -> -Math.abs(line.worseBy())))
                .toList();
        final List<Comparison> shown = ranked.subList(0, isShort ? Math.min(ONE_SCREEN, ranked.size()) : ranked.size());
        final Footnotes footnotes = new Footnotes();
        final List<Document.Table> tables = shown.isEmpty()
                ? List.of()
                : List.of(new Document.Table(ComparisonTable.of(shown, line -> names.of(line.row()), footnotes)));
        final List<Fact> remarks = new ArrayList<>();
        Fact.of("one side", List.of(oneSide("baseline", missing), oneSide("candidate", added)))
                .forEach(remarks::add);
        if (shown.size() < ranked.size()) {
            remarks.add(
                    new Fact("not shown", counts(ranked.subList(shown.size(), ranked.size())) + "; --all shows them"));
        }
        Fact.of("problems", comparison.problems()).forEach(remarks::add);
        Fact.of("differs", differences()).forEach(remarks::add);
        Fact.of("legend", legend()).forEach(remarks::add);
        return new Document(
                Document.WIDE,
                title(),
                Stream.concat(Fact.of("summary", summary(shown)), Fact.of("all rows", List.of(names.shared())))
                        .toList(),
                tables,
                footnotes.lines(),
                remarks);
    }

    private static List<RowKey> rowsWithOnly(final Map<RowKey, List<Comparison>> byRow, final Verdict verdict) {
        return byRow.entrySet().stream()
                .filter(row -> row.getValue().stream().allMatch(line -> line.verdict() == verdict))
                .map(Map.Entry::getKey)
                .toList();
    }

    private String oneSide(final String side, final List<RowKey> rows) {
        return rows.isEmpty()
                ? ""
                : "only in the " + side + ": "
                        + rows.stream().limit(MOST_NAMES).map(names::of).collect(Collectors.joining(", "))
                        + (rows.size() > MOST_NAMES ? " and " + (rows.size() - MOST_NAMES) + " more" : "");
    }

    private String title() {
        return "compare: " + described(comparison.base()) + " (baseline) with " + described(comparison.candidate())
                + " (candidate), " + design();
    }

    private static String described(final Side side) {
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
    private List<String> summary(final List<Comparison> shown) {
        final List<String> lines = new ArrayList<>();
        lines.add(Figures.counted(comparison.comparisons().size(), "comparison") + ": "
                + counts(comparison.comparisons()) + '.');
        shown.stream()
                .filter(line -> line.verdict().isDifference())
                .limit(isShort ? MAX_SENTENCES : shown.size())
                .forEach(line -> lines.add(
                        names.of(line.row()) + " is " + line.verdict().label() + ": " + line.valuesText() + '.'));
        if (comparison.design() == Design.SESSION_CONFOUNDED) {
            lines.add(
                    "One session per side allows no verdict, because sessions of the same program differ too. Interleave"
                            + " both sides (fizeau run --against), or add sessions (--more-base, --more-candidate).");
        }
        return lines;
    }

    private static String counts(final List<Comparison> lines) {
        return lines.stream()
                .collect(Collectors.groupingBy(Comparison::verdict, TreeMap::new, Collectors.counting()))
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
                .limit(MOST_DIFFERENCES)
                .forEach(difference -> lines.add(difference.field() + ": " + shortened(difference.base(), difference)
                        + " -> " + shortened(difference.candidate(), difference)));
        if (all.size() > MOST_DIFFERENCES) {
            lines.add("and " + (all.size() - MOST_DIFFERENCES) + " more (--format json has all)");
        }
        if (all.isEmpty()) {
            lines.add(isWithoutManifest() ? "unknown: a side has no manifest" : "nothing that matters");
        }
        return lines;
    }

    private boolean isWithoutManifest() {
        return comparison.base().sessions().stream().noneMatch(run -> run.hasManifest())
                || comparison.candidate().sessions().stream().noneMatch(run -> run.hasManifest());
    }

    /** A long value begins where it differs from the other one. */
    private static String shortened(final String value, final ManifestDifference difference) {
        if (value.isEmpty()) {
            return "(none)";
        }
        if (value.length() <= MOST_OF_A_VALUE) {
            return value;
        }
        int same = 0;
        final int least =
                Math.min(difference.base().length(), difference.candidate().length());
        while (same < least
                && difference.base().charAt(same) == difference.candidate().charAt(same)) {
            same++;
        }
        final int from = Math.max(0, Math.min(same - 8, value.length() - MOST_OF_A_VALUE));
        final int to = Math.min(value.length(), from + MOST_OF_A_VALUE);
        return (from > 0 ? "..." : "") + value.substring(from, to) + (to < value.length() ? "..." : "");
    }
}
