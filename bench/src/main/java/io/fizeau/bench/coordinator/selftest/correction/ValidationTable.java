package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Figures;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.Grid.Column;
import io.fizeau.results.metric.StallMetrics;
import io.fizeau.results.metric.WarmUpMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The results of a validation as text, Markdown and CSV. Immutable.
 *
 * @param results one for each case.
 */
public record ValidationTable(List<CaseResult> results) {
    private static final List<String> CSV_SCALARS = List.of(
            StallMetrics.FRACTION,
            StallMetrics.EXCLUDED,
            StallMetrics.OWN,
            StallMetrics.DEPENDENT,
            "ledger:lost",
            WarmUpMetrics.JIT,
            WarmUpMetrics.TIMED_OUT);

    /** Copies the list. */
    public ValidationTable {
        results = List.copyOf(results);
    }

    /** Returns the number of cases with an outcome. */
    public long count(final CaseResult.Agreement agreement) {
        return results.stream()
                .filter(result -> result.agreement() == agreement)
                .count();
    }

    /** Returns the table and the counts for a terminal. */
    public String text() {
        return withCounts(grid().text());
    }

    /** Returns the table and the counts as Markdown. */
    public String markdown() {
        return withCounts(grid().markdown());
    }

    /** Returns unrounded values, with diagnostics of the stalls and the warm-up. */
    public String csv() {
        final List<String> header = new ArrayList<>(List.of(
                "case",
                "outcome",
                "knownFrom",
                "knownP99MinNs",
                "knownP99MaxNs",
                "rawP99Ns",
                "correctedP99LowNs",
                "correctedP99HighNs"));
        header.addAll(CSV_SCALARS);
        final StringBuilder csv = new StringBuilder(Csv.line(header));
        for (final CaseResult result : results) {
            final List<String> fields = new ArrayList<>(List.of(
                    result.validationCase().name(),
                    Workload.lowerCase(result.agreement()),
                    knownFrom(result),
                    Csv.number(result.knownMinNs()),
                    Csv.number(result.knownMaxNs()),
                    Csv.number(result.rawNs()),
                    result.corrected().map(shown -> Csv.number(shown.lowNs())).orElse(""),
                    result.corrected().map(shown -> Csv.number(shown.highNs())).orElse("")));
            CSV_SCALARS.forEach(label -> fields.add(Csv.number(result.scalar(label))));
            csv.append(Csv.line(fields));
        }
        return csv.toString();
    }

    private String withCounts(final List<String> lines) {
        return String.join("\n", lines) + "\n\n" + Figures.counted(results.size(), "case")
                + Stream.of(CaseResult.Agreement.values())
                        .map(agreement -> count(agreement) + " " + Workload.lowerCase(agreement))
                        .collect(Collectors.joining(", ", ": ", ".\n"));
    }

    private Grid grid() {
        final Grid grid = new Grid(
                Column.left("fault/side/loop/busy"),
                Column.right("known p99"),
                Column.left("from"),
                Column.right("raw p99"),
                Column.right("corrected p99"),
                Column.right("stalled"),
                Column.left("outcome"));
        for (final CaseResult result : results) {
            grid.add(List.of(
                    result.validationCase().name(),
                    result.knownText(),
                    knownFrom(result),
                    Figures.duration(result.rawNs()),
                    result.correctedText(),
                    Figures.percent(result.scalar(StallMetrics.FRACTION)),
                    Workload.lowerCase(result.agreement())));
        }
        return grid;
    }

    private static String knownFrom(final CaseResult result) {
        return Workload.lowerCase(result.validationCase().workload().knownFrom());
    }
}
