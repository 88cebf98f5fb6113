package io.fizeau.results.table;

import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.ControlCharacters;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Phrases;
import io.fizeau.results.run.ForkEntry;
import io.fizeau.results.run.JarRows;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** The results of a run in progress, in the words of its final tables. Control characters are escaped. Stateless. */
public final class ProvisionalText {
    private ProvisionalText() {}

    /** Returns the lines of the main tables, each after an empty line. Minor columns that exceed the width are omitted. */
    public static List<String> tables(final Run run, final int width) {
        final List<String> lines = new ArrayList<>();
        for (final DocumentTable table : mainTables(RunEvaluation.of(run), width)) {
            lines.add("");
            if (!table.title().isEmpty()) {
                lines.add(ControlCharacters.escape(table.title()));
            }
            lines.addAll(table.grid().narrowedTo(width).toText());
        }
        return lines;
    }

    /** Returns the lines of the table of the suite that ran last. */
    public static List<String> lastTable(final Run run) {
        final List<ForkEntry> forks = run.manifest().forks();
        final Set<RowKey> keys = RunDocument.scenariosBySuite(RunEvaluation.of(run)).stream()
                .map(suite -> suite.stream()
                        .flatMap(scenario -> scenario.members().stream())
                        .map(ScenarioMember::key)
                        .collect(Collectors.toSet()))
                .filter(suite -> suite.contains(forks.get(forks.size() - 1).key()))
                .findFirst()
                .orElse(Set.of());
        return tables(run.filter(fork -> keys.contains(fork.key())), Document.NARROW_WIDTH);
    }

    private static List<DocumentTable> mainTables(final RunEvaluation evaluation, final int width) {
        if (!evaluation.run().manifest().isJarRun()) {
            return RunDocument.scenariosByTable(evaluation).stream()
                    .map(scenarios -> new OutcomeTable(evaluation, scenarios).table(width))
                    .toList();
        }
        final List<DocumentTable> tables = new JarDocument(evaluation).mainTables();
        tables.stream()
                .map(DocumentTable::grid)
                .filter(grid -> grid.width() > width)
                .forEach(grid -> grid.limitFirstColumn(OutcomeTable.MAX_SHORT_NAME));
        return tables;
    }

    /**
     * Returns a line for each scenario that has a new fork: its lead metric and the ratios over all rounds so far, without
     * verdicts. Evaluates no other scenario.
     *
     * @param firstIndex the position of the first new fork in execution order.
     */
    public static List<String> scenarioLines(final Run run, final int firstIndex) {
        return Scenario.allOf(run).stream()
                .filter(scenario -> scenario.members().stream()
                        .flatMap(member -> member.row().forks().stream())
                        .anyMatch(fork -> fork.entry().index() >= firstIndex))
                .map(scenario -> ControlCharacters.escape(line(run, scenario)))
                .toList();
    }

    private static String line(final Run run, final Scenario scenario) {
        final List<RowKey> keys =
                scenario.members().stream().map(ScenarioMember::key).toList();
        final RunEvaluation evaluation = RunEvaluation.interim(run.filter(fork -> keys.contains(fork.key())));
        final OutcomeTable table = new OutcomeTable(evaluation, List.of(scenario));
        final Metric metric = evaluation.leadMetric(scenario);
        final StringJoiner rows = new StringJoiner(", ");
        for (final ScenarioMember member : table.bestFirst(RunDocument.bestOf(evaluation, scenario))) {
            final String ratio = table.leadComparison(member)
                    .filter(comparison -> comparison.reportedRatio() > 0)
                    .map(MetricComparison::changeInWords)
                    .orElseGet(() -> SuiteTable.verdict(evaluation, member));
            rows.add(table.name(member)
                    + ' '
                    + evaluation.value(member, metric).text()
                    + (ratio.isEmpty() ? "" : " (" + ratio + ')'));
        }
        final String title = run.manifest().isJarRun() ? new JarRows(run).name(keys.get(0)) : scenario.fullTitle();
        final String heading = SuiteTable.columns(evaluation, List.of(scenario), false).stream()
                .filter(column -> column.metrics().equals(List.of(metric)))
                .map(SuiteColumn::heading)
                .findFirst()
                .orElse(metric.label());
        return Phrases.joinNonEmpty(", ", title, heading) + " so far: " + rows;
    }
}
