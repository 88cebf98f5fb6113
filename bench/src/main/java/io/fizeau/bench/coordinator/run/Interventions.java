package io.fizeau.bench.coordinator.run;

import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.FLAMEGRAPH;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.LABEL;
import static io.fizeau.bench.coordinator.experiment.ExperimentKeys.PCAP;

import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.RoundPolicy;
import io.fizeau.bench.coordinator.plan.SuitePlan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.results.compare.MetricComparison;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.Scenario;
import io.fizeau.results.compare.ScenarioMember;
import io.fizeau.results.compare.Verdict;
import io.fizeau.results.diagnosis.Bottleneck;
import io.fizeau.results.diagnosis.Diagnosis;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Intervention;
import io.fizeau.results.run.InterventionOutcome;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.MetricDirection;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import io.fizeau.results.validity.Validity;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The interventions of {@code --why}. Each is an ordinary run of two rows, in a subfolder of the run that it explains. Not thread-safe. */
final class Interventions {
    /** The folder of the interventions. */
    static final String DIRECTORY = "why";

    /** A bottleneck whose removal gains less than this was not the limit. */
    private static final double MIN_GAIN = 1.1;

    private final Plan plan;
    private final SuitePlan rows;
    private final RunFolder folder;
    private final InterventionRunner pipeline;
    private final List<Intervention> interventions = new ArrayList<>();

    /** Prepares the interventions of a complete run. */
    Interventions(final Plan plan, final SuitePlan rows, final RunFolder folder, final InterventionRunner pipeline) {
        this.plan = plan;
        this.rows = rows;
        this.folder = folder;
        this.pipeline = pipeline;
    }

    /** Tries the remedies of each row until one helps, and stores each result at once. Returns false if it was interrupted. */
    boolean run() {
        folder.writeInterventions(interventions);
        final Run run = folder.reader().readResult();
        final RunEvaluation evaluation = RunEvaluation.of(run);
        final List<PlannedRow> queue = new ArrayList<>();
        rows.rows()
                .forEach(row -> queue.addAll(
                        Collections.nCopies(remedies(evaluation, row).size(), row)));
        for (final PlannedRow planned : rows.rows()) {
            final RowKey key = new RowKey(planned.benchmark(), planned.params());
            for (final Remedy remedy : remedies(evaluation, planned)) {
                final Optional<RunFolder> measured = pipeline.run(
                        plan(planned, remedy),
                        run.transportName(key.transport()) + " with " + remedy.text(),
                        List.copyOf(queue));
                queue.remove(planned);
                if (measured.isEmpty()) {
                    interventions.add(new Intervention(
                            key.benchmark(),
                            key.params(),
                            remedy.text(),
                            InterventionOutcome.UNDECIDED,
                            "no verdict (interrupted)",
                            ""));
                    folder.writeInterventions(interventions);
                    return false;
                }
                final Intervention intervention =
                        summarize(key, bottleneck(evaluation, run.row(key).orElseThrow()), remedy, measured.get());
                interventions.add(intervention);
                folder.writeInterventions(interventions);
                if (intervention.outcome() == InterventionOutcome.GAIN) {
                    queue.removeIf(planned::equals);
                    break;
                }
            }
        }
        return true;
    }

    private List<Remedy> remedies(final RunEvaluation evaluation, final PlannedRow planned) {
        return evaluation
                .run()
                .row(new RowKey(planned.benchmark(), planned.params()))
                .map(row -> Remedy.of(row, bottleneck(evaluation, row), rows.transport(planned)))
                .orElse(List.of());
    }

    private static Bottleneck bottleneck(final RunEvaluation evaluation, final Row row) {
        return evaluation.diagnosis(row).map(Diagnosis::bottleneck).orElse(Bottleneck.UNKNOWN);
    }

    /** Returns the rounds of an intervention, given those of its row. */
    static int rounds(final int rowRounds) {
        return Math.max(Verdict.MIN_ROUNDS, rowRounds);
    }

    private Plan plan(final PlannedRow row, final Remedy remedy) {
        final int rounds = rounds(row.rounds());
        return new Plan(
                plan.experiment().without(FLAMEGRAPH, PCAP).with(LABEL, "intervention"),
                plan.host(),
                new RoundPolicy(rounds, Optional.empty(), plan.policy().isSliced()),
                rows.paired(row, remedy.params(), rounds),
                new RunChecks(List.of(), 0, false, false));
    }

    private Intervention summarize(
            final RowKey key, final Bottleneck bottleneck, final Remedy remedy, final RunFolder interventionFolder) {
        final RunEvaluation evaluation =
                RunEvaluation.of(interventionFolder.reader().readResult());
        final Scenario scenario = evaluation.scenario(key);
        final ScenarioMember changed = scenario.members().stream()
                .filter(member -> !member.key().equals(key))
                .findFirst()
                .orElseThrow();
        final Metric metric = judgedMetric(evaluation, changed, bottleneck, remedy);
        final Bottleneck next =
                Diagnosis.of(changed.row(), metric).orElseThrow().bottleneck();
        final Optional<MetricComparison> comparison = evaluation.comparison(changed, metric);
        final Validity validity = evaluation.validity(changed);
        final InterventionOutcome outcome;
        final String text;
        if (validity.isValid()
                && evaluation
                        .validity(scenario.member(key))
                        .firstReason()
                        .filter(reason -> reason.kind().equals(FindingKind.SATURATED))
                        .isPresent()) {
            outcome = InterventionOutcome.GAIN;
            text = "no longer saturated";
        } else if (validity.isValid()
                && comparison.filter(found -> found.verdict().isTested()).isPresent()) {
            outcome = outcome(comparison.get(), next != bottleneck && next != Bottleneck.UNKNOWN);
            text = (outcome == InterventionOutcome.NO_GAIN ? "no relevant gain, " : "")
                    + (metric.equals(Metrics.P99) || metric.equals(Metrics.MEAN) ? metric.label() + ' ' : "")
                    + comparison.get().outcomeText();
        } else {
            outcome = InterventionOutcome.UNDECIDED;
            text = "no verdict"
                    + validity.firstReason()
                            .map(Finding::text)
                            .or(() -> comparison.map(MetricComparison::verdictText))
                            .map(reason -> " (" + reason + ')')
                            .orElse("");
        }

        return new Intervention(
                key.benchmark(),
                key.params(),
                remedy.text(),
                remedy.testsDiagnosis() || outcome == InterventionOutcome.GAIN
                        ? outcome
                        : InterventionOutcome.UNRELATED,
                text
                        + (outcome == InterventionOutcome.GAIN ? nextText(bottleneck, next) : "")
                        + gapsText(changed.row()),
                folder.path().relativize(interventionFolder.path()).toString());
    }

    /** Of the bottlenecks that have a remedy, only loss is about the tail. Another setting may also help only the tail. */
    private static Metric judgedMetric(
            final RunEvaluation intervention,
            final ScenarioMember changed,
            final Bottleneck bottleneck,
            final Remedy remedy) {
        final Scenario scenario = intervention.scenario(changed.key());
        final Metric lead = intervention.leadMetric(scenario);
        final boolean isAboutLead = remedy.testsDiagnosis()
                ? bottleneck == Bottleneck.LOSS
                : intervention
                        .comparison(changed, lead)
                        .filter(comparison -> comparison.verdict() == Verdict.BETTER)
                        .isPresent();
        return isAboutLead || !scenario.suite().messageLatency() ? lead : Metrics.P50;
    }

    private static String nextText(final Bottleneck before, final Bottleneck after) {
        return after == Bottleneck.UNKNOWN
                ? ""
                : (after == before ? ", still" : ", then") + " limited by " + after.label();
    }

    /** Returns what it costs a subscriber that the sender does not wait for it. */
    private static String gapsText(final Row row) {
        final long gaps =
                Math.round(RowMetrics.value(row, Metrics.SUBSCRIBER_GAPS).value());
        final long lost =
                Math.round(RowMetrics.value(row, Metrics.SUBSCRIBER_LOST).value());
        return gaps == 0
                ? ""
                : "; the bad subscriber lost " + NumberFormats.pluralize(lost, "message") + " in "
                        + NumberFormats.pluralize(gaps, "gap");
    }

    /** A small gain confirms a diagnosis only if it ends at the next bottleneck. */
    private static InterventionOutcome outcome(final MetricComparison comparison, final boolean hasMoved) {
        final double highestGain = comparison.metric().better() == MetricDirection.HIGHER
                ? comparison.ratio().high()
                : 1 / comparison.ratio().low();
        if (comparison.verdict() == Verdict.BETTER && (highestGain >= MIN_GAIN || hasMoved)) {
            return InterventionOutcome.GAIN;
        }
        return highestGain < MIN_GAIN ? InterventionOutcome.NO_GAIN : InterventionOutcome.UNDECIDED;
    }
}
