package io.fizeau.bench.coordinator.selftest.correction;

import io.fizeau.results.document.Csv;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.NumberFormats;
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
    private static final List<String> CSV_METRIC_LABELS = List.of(
            StallMetrics.FRACTION,
            StallMetrics.EXCLUDED,
            StallMetrics.BACKGROUND_THREADS,
            StallMetrics.DEPENDENT,
            "messages:lost",
            WarmUpMetrics.JIT,
            WarmUpMetrics.TIMED_OUT);

    /** Copies the list. */
    public ValidationTable {
        results = List.copyOf(results);
    }

    /** Returns the number of cases that have the given outcome. */
    public long count(final ValidationOutcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).count();
    }

    /** Returns the table and the counts for a terminal. */
    public String text() {
        return withCounts(grid().toText());
    }

    /** Returns the table and the counts as Markdown. */
    public String markdown() {
        return withCounts(grid().toMarkdown());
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
        header.addAll(CSV_METRIC_LABELS);
        final StringBuilder csv = new StringBuilder(Csv.line(header));
        for (final CaseResult result : results) {
            final List<String> fields = new ArrayList<>(List.of(
                    result.validationCase().name(),
                    FaultWorkload.label(result.outcome()),
                    expectedSource(result),
                    Csv.number(result.expectedMinNs()),
                    Csv.number(result.expectedMaxNs()),
                    Csv.number(result.rawNs()),
                    result.corrected().map(value -> Csv.number(value.lowNs())).orElse(""),
                    result.corrected().map(value -> Csv.number(value.highNs())).orElse("")));
            CSV_METRIC_LABELS.forEach(label -> fields.add(Csv.number(result.score(label))));
            csv.append(Csv.line(fields));
        }
        return csv.toString();
    }

    private String withCounts(final List<String> lines) {
        return String.join("\n", lines) + "\n\n" + NumberFormats.pluralize(results.size(), "case")
                + Stream.of(ValidationOutcome.values())
                        .map(outcome -> count(outcome) + " " + FaultWorkload.label(outcome))
                        .collect(Collectors.joining(", ", ": ", ".\n"));
    }

    private Grid grid() {
        final Grid grid = new Grid(
                GridColumn.left("fault/side/loop/busy"),
                GridColumn.right("known p99"),
                GridColumn.left("from"),
                GridColumn.right("raw p99"),
                GridColumn.right("corrected p99"),
                GridColumn.right("stalled"),
                GridColumn.left("outcome"));
        for (final CaseResult result : results) {
            grid.add(List.of(
                    result.validationCase().name(),
                    result.expectedText(),
                    expectedSource(result),
                    NumberFormats.duration(result.rawNs()),
                    result.correctedText(),
                    NumberFormats.percent(result.score(StallMetrics.FRACTION)),
                    FaultWorkload.label(result.outcome())));
        }
        return grid;
    }

    private static String expectedSource(final CaseResult result) {
        return FaultWorkload.label(result.validationCase().workload().expectedP99Source());
    }
}
