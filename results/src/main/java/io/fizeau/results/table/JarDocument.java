package io.fizeau.results.table;

import io.fizeau.results.compare.ComparisonTable;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.metric.MetricValue;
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

/** The result of a run that compared JMH jars: one line per comparison, the benchmarks with the largest changes first. Not thread-safe. */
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
        // A gate asks only what has changed.
        final List<DocumentTable> tables =
                new ArrayList<>(evaluation.checks().failOnRegression() ? List.of() : EffectTables.tables(evaluation));
        if (!run.rows().isEmpty()) {
            tables.add(hasBaseline() ? 0 : tables.size(), new DocumentTable(grid()));
        }
        return new Document(Document.NARROW_WIDTH, new RunHeader(run).headline(), header, tables, List.of(), footer);
    }

    Grid grid() {
        if (hasBaseline()) {
            return ComparisonTable.outcomes(comparisons, this::name);
        }
        final Grid grid = new Grid(
                GridColumn.left("benchmark"),
                GridColumn.left("metric"),
                GridColumn.right("value"),
                GridColumn.left("range of forks"));
        for (final Scenario scenario : evaluation.scenarios()) {
            for (final ScenarioMember member : scenario.members()) {
                final MetricValue value = evaluation.value(member, evaluation.leadMetric(scenario));
                grid.add(List.of(names.name(member.key()), value.metric().label(), value.text(), value.rangeText()));
            }
        }
        return grid;
    }

    private boolean hasBaseline() {
        return run.manifest().comparison().variants().size() != 1;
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
