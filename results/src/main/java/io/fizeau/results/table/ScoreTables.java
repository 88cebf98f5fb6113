package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RowNames;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.Highlight;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.JarMetrics;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.metric.OwnResults;
import io.fizeau.results.metric.RowMetric;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.JmhResult;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.ShortNames;
import io.fizeau.results.run.Variant;
import io.fizeau.results.suite.Aggregation;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteColumn;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The scores of benchmarks without a suite, laid out as by JMH: a line for each row, a column for each parameter that varies, and the
 * secondary results below their row. Classes with the same columns share a table. Not thread-safe.
 */
final class ScoreTables {
    private final RunEvaluation evaluation;
    private final Run run;
    private final boolean isFull;
    private final Function<Validity, String> validityText;
    private final List<ScenarioMember> members;
    private final Map<String, String> shortNames;

    /**
     * A column with the cell of a row, and that of one of its secondary results.
     *
     * @param ofSecondary gets the result's value.
     */
    private record Column(GridColumn heading, List<String> cells, Function<MetricValue, String> ofSecondary) {}

    /**
     * Prepares the tables.
     *
     * @param isFull whether they have all secondary results, and not only those that the benchmarks declare.
     * @param validityText gives the last cell of a row, which may be empty.
     */
    ScoreTables(final RunEvaluation evaluation, final boolean isFull, final Function<Validity, String> validityText) {
        this.evaluation = evaluation;
        this.run = evaluation.run();
        this.isFull = isFull;
        this.validityText = validityText;
        this.members = evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> member.row().suite().isEmpty())
                .toList();
        this.shortNames = ShortNames.ofBenchmarks(
                members.stream().map(ScenarioMember::key).toList());
    }

    List<DocumentTable> tables() {
        final Set<String> varying = RowNames.varyingParams(
                members.stream().map(member -> parameters(member.row())).toList());
        final boolean hasSeveralModes =
                members.stream().map(member -> member.row().mode()).distinct().count() > 1;
        return members.stream()
                .collect(Collectors.groupingBy(
                        member -> List.of(
                                shownParameters(member.row(), varying),
                                member.row().mode(),
                                score(member)),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .map(rows -> new DocumentTable(
                        grid(rows, shownParameters(rows.getFirst().row(), varying), hasSeveralModes)))
                .toList();
    }

    private static Metric score(final ScenarioMember member) {
        return RowMetrics.primaryMetrics(member.row()).getFirst();
    }

    /** Returns those of a row's parameters that vary in the run or that the user has set, and its threads unless all rows have one. */
    private Set<String> shownParameters(final Row row, final Set<String> varying) {
        return parameters(row).entrySet().stream()
                .filter(parameter -> varying.contains(parameter.getKey())
                        || run.manifest().comparison().selectedParams().contains(parameter.getKey())
                        || (parameter.getKey().equals(JmhResult.THREADS)
                                && !parameter.getValue().equals("1")))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private Map<String, String> parameters(final Row row) {
        final Map<String, String> parameters =
                new HashMap<>(run.hasManifest() ? row.key().params() : row.paramsInFile());
        if (run.manifest().isJarRun()) {
            parameters.remove(JarRows.MODE);
            parameters.remove(JarRows.THREADS);
            parameters.put(JmhResult.THREADS, row.key().param(JarRows.THREADS));
        }
        parameters.put(JmhResult.BATCH_SIZE, row.batchSize().isEmpty() ? "1" : row.batchSize());
        return parameters;
    }

    private Grid grid(final List<ScenarioMember> rows, final Set<String> parameters, final boolean hasSeveralModes) {
        final List<Column> columns = new ArrayList<>(List.of(nameColumn(rows, hasSeveralModes)));
        for (final String name : parameters) {
            columns.add(column(
                    name.equals(Variant.PARAMETER)
                            ? GridColumn.left(name)
                            : GridColumn.right(JarRows.declaredName(name)),
                    rows,
                    member -> parameters(member.row()).getOrDefault(name, NumberFormats.NONE)));
        }
        final Metric score = score(rows.getFirst());
        final List<MetricValue> scores =
                rows.stream().map(member -> evaluation.value(member, score)).toList();
        columns.add(new Column(
                GridColumn.right(score.label()),
                scores.stream().map(MetricValue::text).toList(),
                MetricValue::text));
        final List<SuiteColumn> further = furtherColumns(rows.getFirst().row());
        Stream.of(
                        Stream.of(new Column(
                                GridColumn.left("range of forks"),
                                scores.stream().map(MetricValue::rangeText).toList(),
                                // The forks are only parts of a sum.
                                value -> value.metric().aggregation() == Aggregation.SUM ? "" : value.rangeText())),
                        further.stream()
                                .map(own -> column(
                                        GridColumn.right(own.heading()),
                                        rows,
                                        member -> SuiteTable.text(evaluation, member, own))),
                        Stream.of(
                                column(GridColumn.right("forks"), rows, this::forkCount),
                                column(GridColumn.right("ratio of " + score.label()), rows, this::ratio),
                                column(
                                        GridColumn.left(""),
                                        rows,
                                        member -> validityText.apply(evaluation.validity(member)))))
                .flatMap(Function.identity())
                .filter(column ->
                        column.cells().stream().anyMatch(text -> !text.isEmpty() && !text.equals(NumberFormats.NONE)))
                .forEach(columns::add);

        final Grid grid = new Grid(columns.stream().map(Column::heading).toArray(GridColumn[]::new));
        grid.keepLinesWhole();
        final Set<String> shownIds = Stream.concat(
                        Stream.of(score), further.stream().flatMap(own -> own.metrics().stream()))
                .map(Metric::id)
                .collect(Collectors.toSet());
        for (int i = 0; i < rows.size(); i++) {
            final int index = i;
            final ScenarioMember member = rows.get(i);
            grid.add(
                    columns.stream().map(column -> column.cells().get(index)).toList(),
                    evaluation.validity(member).isValid() ? Highlight.NONE : Highlight.BAD);
            secondaries(member)
                    .filter(metric -> !shownIds.contains(metric.id()))
                    .map(metric -> evaluation.value(member, metric).inCommonUnit())
                    .forEach(value -> grid.add(columns.stream()
                            .map(column -> column.ofSecondary().apply(value))
                            .toList()));
        }
        return grid;
    }

    private static Column column(
            final GridColumn heading, final List<ScenarioMember> rows, final Function<ScenarioMember, String> cell) {
        return new Column(heading, rows.stream().map(cell).toList(), _ -> "");
    }

    private Column nameColumn(final List<ScenarioMember> rows, final boolean hasSeveralModes) {
        return new Column(
                GridColumn.left("benchmark"
                        + (hasSeveralModes ? " (" + rows.getFirst().row().mode() + ')' : "")),
                rows.stream()
                        .map(member -> shortNames.getOrDefault(member.key().benchmark(), ""))
                        .toList(),
                value -> "  :" + value.metric().label());
    }

    private List<SuiteColumn> furtherColumns(final Row row) {
        return Stream.of(
                        RowMetrics.primaryMetrics(row).stream()
                                .skip(1)
                                .filter(metric -> !JarMetrics.isSecondary(metric.id()))
                                .map(SuiteColumn::of),
                        Stream.of(
                                SuiteColumn.of("JMH's median", Metrics.POOLED_MEDIAN),
                                SuiteColumn.of(Metrics.JVM_ALLOCATION)))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Metric> secondaries(final ScenarioMember member) {
        final Stream<Metric> metrics = isFull
                ? RowMetrics.of(member.row()).stream()
                        .map(RowMetric::metric)
                        .filter(metric -> !OwnResults.isOfAgent(member.row(), metric.id()))
                : Stream.concat(RowMetrics.ofBenchmark(member.row()), Stream.of(evaluation.leadMetric(member)));
        final Map<String, Metric> byId = new LinkedHashMap<>();
        metrics.forEach(metric -> byId.putIfAbsent(metric.id(), metric));
        return byId.values().stream();
    }

    private String forkCount(final ScenarioMember member) {
        return Integer.toString(member.row().successfulForks().size());
    }

    /** Returns the ratio of the score to that of the row's baseline. */
    private String ratio(final ScenarioMember member) {
        return evaluation.scenario(member.key()).baselines().contains(member)
                ? "baseline"
                : evaluation
                        .comparison(member, score(member))
                        .map(MetricComparison::ratioText)
                        .orElse("");
    }
}
