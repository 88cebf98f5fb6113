package io.fizeau.results.table;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Counter;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.DocumentTable;
import io.fizeau.results.document.Fields;
import io.fizeau.results.document.Grid;
import io.fizeau.results.document.GridColumn;
import io.fizeau.results.document.LabeledText;
import io.fizeau.results.profile.RunProfiles;
import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.InterventionOutcome;
import io.fizeau.results.run.Row;
import io.fizeau.results.suite.SuiteColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The bottlenecks of a run as text: their evidence, the cost per message, and the interventions of {@code --why}. Stateless. */
final class DiagnosisText {
    static final String HEADING = "limited by";
    static final String LEGEND =
            "Per message: both directions, and all threads of both processes, including JIT, GC and empty polls; busy: client/server thread utilisation, excluding empty polls; on loopback, wire bytes and packets are host-wide.";

    private static final List<SuiteColumn> COSTS = List.of(
            SuiteColumn.of("wire bytes", Counter.WIRE_BYTES.metric()),
            SuiteColumn.of("packets", Counter.PACKETS.metric()),
            SuiteColumn.of("user", Counter.USER_TIME.metric()),
            SuiteColumn.of("kernel", Counter.KERNEL_TIME.metric()),
            SuiteColumn.of("ctx switches", Counter.CONTEXT_SWITCHES.metric()),
            SuiteColumn.of("busy", Counter.CLIENT_BUSY.metric(), Counter.SERVER_BUSY.metric()));

    private DiagnosisText() {}

    /** Returns the term for a row; empty if its suite has no diagnosis. */
    static String label(final RunEvaluation evaluation, final Row row) {
        return evaluation
                .diagnosis(row)
                .map(diagnosis -> diagnosis.bottleneck().label())
                .orElse("");
    }

    /** Returns the diagnosis for CSV and JSON. */
    static Fields fields(final RunEvaluation evaluation, final Row row) {
        final Optional<Diagnosis> diagnosis = evaluation.diagnosis(row);
        return new Fields()
                .with(
                        "limited_by",
                        diagnosis.map(found -> found.bottleneck().label()).orElse(""))
                .with("evidence", diagnosis.map(Diagnosis::evidence).orElse(""));
    }

    /** Returns a table for each diagnosed scenario: the costs side by side, and below them the evidence. */
    static List<DocumentTable> costTables(final RunEvaluation evaluation) {
        final List<DocumentTable> tables = new ArrayList<>();
        for (final Scenario scenario : evaluation.scenarios()) {
            if (scenario.suite().diagnosed()) {
                final Grid grid = new Grid(Stream.concat(
                                Stream.of(GridColumn.left(
                                        evaluation.run().sendsRequests() ? "client, per request" : "per message")),
                                COSTS.stream().map(column -> GridColumn.right(column.heading())))
                        .toArray(GridColumn[]::new));
                final List<LabeledText> lines = new ArrayList<>();
                for (final ScenarioMember member : scenario.members()) {
                    grid.add(Stream.concat(
                                    Stream.of(member.name()),
                                    COSTS.stream()
                                            .map(column -> SuiteTable.text(evaluation, member, column)
                                                    .replace(" #/op", "")))
                            .toList());
                    lines.addAll(lines(evaluation, member.row(), member.name(), false));
                }
                tables.add(new DocumentTable(scenario.fullTitle(), grid, lines));
            }
        }
        return tables;
    }

    /** Returns the lines of all rows if the run had {@code --why}, and otherwise of those that JVM pauses or delayed ACKs limit. */
    static List<LabeledText> abridgedLines(final RunEvaluation evaluation) {
        final boolean isRequested = evaluation.run().files().contains(Intervention.FILE);
        final boolean hasOneScenario = evaluation.scenarios().size() == 1;
        return evaluation.scenarios().stream()
                .flatMap(scenario -> scenario.members().stream())
                .filter(member -> isRequested
                        || evaluation
                                .diagnosis(member.row())
                                .filter(diagnosis ->
                                        diagnosis.bottleneck().isJvmPause() || diagnosis.mayBeDelayedAck(member.row()))
                                .isPresent())
                .flatMap(member -> lines(
                        evaluation,
                        member.row(),
                        hasOneScenario ? shortName(evaluation, member) : evaluation.fullName(member.key()),
                        isRequested)
                        .stream())
                .toList();
    }

    /** Returns the transport alone if no other row has it. */
    private static String shortName(final RunEvaluation evaluation, final ScenarioMember member) {
        final String transport = member.key().transport();
        return evaluation.run().rows().stream()
                                .filter(row -> row.key().transport().equals(transport))
                                .count()
                        == 1
                ? evaluation.run().transportName(transport)
                : member.name();
    }

    /** Returns a row's diagnosis and its interventions. The next step can follow, unless an intervention has found a remedy. */
    static List<LabeledText> lines(
            final RunEvaluation evaluation, final Row row, final String name, final boolean hasNextStep) {
        final List<LabeledText> lines = new ArrayList<>();
        evaluation.diagnosis(row).ifPresent(diagnosis -> {
            lines.add(new LabeledText(
                    "why",
                    name + (diagnosis.bottleneck() == Bottleneck.UNKNOWN ? " has " : " is ") + diagnosis.text()));
            final List<Intervention> interventions = evaluation.run().interventions(row.key());
            interventions.forEach(intervention ->
                    lines.add(new LabeledText("  with", intervention.remedy() + ": " + intervention.result())));
            if ((hasNextStep || diagnosis.mayBeDelayedAck(row))
                    && interventions.stream()
                            .noneMatch(intervention -> intervention.outcome() == InterventionOutcome.GAIN)) {
                lines.add(new LabeledText(
                        "  next",
                        diagnosis.nextStep(
                                row,
                                !new RunProfiles(evaluation.run()).profilers().isEmpty())));
            }
        });
        return lines;
    }
}
