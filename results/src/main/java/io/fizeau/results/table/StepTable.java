package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.OfferedRate;
import io.fizeau.results.suite.StepMetrics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The latency in each step of an offered rate, and the time in which its backlog drains. Stateless. */
final class StepTable {
    private StepTable() {}

    /** Returns the table, or empty if all rates of the run are constant. */
    static Optional<DocumentTable> of(final RunEvaluation evaluation) {
        final Grid grid = new Grid(
                GridColumn.left("Step"),
                GridColumn.left(""),
                GridColumn.right("p50"),
                GridColumn.right("p99"),
                GridColumn.right("max"),
                GridColumn.right("drains in"),
                GridColumn.left(""));
        for (final Scenario scenario : evaluation.scenarios()) {
            OfferedRate.stepsOf(scenario.key().params()).ifPresent(rate -> {
                if (evaluation.scenarios().size() > 1) {
                    grid.addHeading(scenario.fullTitle());
                }
                for (int i = 0; i < rate.steps().size(); i++) {
                    for (final ScenarioMember member : scenario.members()) {
                        line(evaluation, member, rate, new StepMetrics(i)).ifPresent(grid::add);
                    }
                }
            });
        }
        return grid.rows().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new DocumentTable(
                                "",
                                grid,
                                List.of(
                                        new LabeledText(
                                                "steps",
                                                "By intended send time, so a step's latency includes the backlog of the one before."))));
    }

    private static Optional<List<String>> line(
            final RunEvaluation evaluation,
            final ScenarioMember member,
            final OfferedRate rate,
            final StepMetrics step) {
        final MetricValue messages = evaluation.value(member, step.messages());
        final MetricValue drainTime = evaluation.value(member, step.drainTime());
        final List<String> cells =
                new ArrayList<>(List.of(rate.steps().get(step.index()).label(), member.name()));
        Stream.of("p50", "p99", "max")
                .forEach(name -> cells.add(
                        evaluation.value(member, step.percentile(name)).text()));
        if (!rate.fallsAfter(step.index())) {
            cells.add("");
        } else if (2 * drainTime.forks().count() > messages.forks().count()) {
            cells.add(drainTime.text());
        } else {
            cells.add("not in a period");
        }
        cells.add(evaluation.validity(member).isValid() ? "" : "invalid");
        return messages.isPresent() ? Optional.of(cells) : Optional.empty();
    }
}
