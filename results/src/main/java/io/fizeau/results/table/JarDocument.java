package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonTable;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.Run;
import io.fizeau.results.validity.RowNote;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of a run of JMH jars: one line per comparison, the benchmarks with the largest changes first. A jar without a baseline has
 * its effects and scores. Not thread-safe.
 */
final class JarDocument {
    private final RunEvaluation evaluation;
    private final Run run;
    private final JarRows names;
    private final List<MetricComparison> comparisons;

    JarDocument(final RunEvaluation evaluation) {
        this.evaluation = evaluation;
        this.run = evaluation.run();
        this.names = new JarRows(run);
        final Comparator<MetricComparison> largestFirst = Comparator.comparing(
                        (MetricComparison comparison) -> !comparison.verdict().isDifference())
                .thenComparingDouble(comparison -> -Math.abs(comparison.logRegression()));
        this.comparisons = evaluation.comparisons().stream()
                .collect(Collectors.groupingBy(MetricComparison::row, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .sorted(Comparator.comparing(ofRow -> Collections.min(ofRow, largestFirst), largestFirst))
                .flatMap(List::stream)
                .toList();
    }

    Document document() {
        final List<LabeledText> header = new ArrayList<>();

        LabeledText.of("variants", VariantSummary.differences(run.manifest())).forEach(header::add);
        LabeledText.of("loaded", VariantSummary.libraries(run, names::name)).forEach(header::add);
        final List<LabeledText> footer = new ArrayList<>();
        final List<ScenarioMember> members = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .toList();
        RowNote.rank(members, evaluation::validity).forEach(note -> footer.add(note.line(this::names)));
        footer.addAll(LabeledText.benchmarksByReason(
                "skipped",
                run.manifest().unmeasuredBenchmarks().stream()
                        .map(entry -> Map.entry(entry.spec(), "not measured: " + entry.reason()))));
        footer.addAll(new ProfileTables(evaluation, false).footer());
        LabeledText.of("errors", run.problems()).forEach(footer::add);
        footer.add(RunDocument.details(run));
        final List<DocumentTable> tables =
                new ArrayList<>(run.listsScores() ? EffectTables.tables(evaluation, true) : List.of());
        if (!run.rows().isEmpty()) {
            tables.addAll(mainTables());
        }
        return new Document(Document.NARROW_WIDTH, new RunHeader(run).headline(), header, tables, List.of(), footer);
    }

    List<DocumentTable> mainTables() {
        return run.listsScores()
                ? new ScoreTables(evaluation, false, SuiteTable::invalidity).tables()
                : List.of(new DocumentTable(ComparisonTable.outcomes(comparisons, this::name)));
    }

    private String name(final MetricComparison comparison) {
        final boolean hasSeveralCandidates =
                run.manifest().comparison().variants().size() > 2;
        return names.name(comparison.row())
                + (hasSeveralCandidates ? " [" + comparison.row().variant() + ']' : "");
    }

    /** Names rows by their benchmarks, with the variants if a benchmark also has others. */
    private String names(final List<ScenarioMember> rows) {
        final Map<String, List<String>> variantsByBenchmark = rows.stream()
                .collect(Collectors.groupingBy(
                        row -> names.name(row.key()),
                        LinkedHashMap::new,
                        Collectors.mapping(ScenarioMember::name, Collectors.toList())));
        return variantsByBenchmark.entrySet().stream()
                .map(entry -> entry.getKey()
                        + (entry.getValue().size()
                                        < run.manifest().comparison().variants().size()
                                ? " " + entry.getValue()
                                : ""))
                .collect(Collectors.joining(", "));
    }
}
