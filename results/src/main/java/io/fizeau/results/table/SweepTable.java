package io.fizeau.results.table;

import io.fizeau.results.compare.RowNames;
import io.fizeau.results.document.CommandOutput;
import io.fizeau.results.document.CsvRecords;
import io.fizeau.results.document.Document;
import io.fizeau.results.document.Fields;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.LinkParameter;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepBracket;
import io.fizeau.results.run.SweepResult;
import io.fizeau.results.run.Variant;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.validity.Validity;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a sweep: latency versus offered load, and the maximum sustainable rate.
 *
 * @param curves one per variant, transport and scenario.
 */
public record SweepTable(Run run, SweepResult sweep, List<SweepCurve> curves) implements CommandOutput {
    private static final String CSV_HEADER =
            "label,complete,variant,transport,wait_strategy,message_bytes,impair,params,"
                    + "offered_per_s,sent_per_s,p50_ns,p99_ns,p999_ns,schedule_lag_p99_ns,sustained,failed,inconclusive,outcome,reason,"
                    + "max_sustained_per_s,min_failed_per_s,state,parts,parts_disagree,valid,findings,reasons,warnings,outcome_valid";

    private static final Set<String> ALWAYS_SHOWN_PARAMS = Set.of(
            Variant.PARAMETER,
            "transport",
            "messageBytes",
            WorkloadLabel.WORKLOAD,
            WorkloadLabel.PAYLOAD,
            WorkloadLabel.REQUEST,
            "impair");

    /** Returns whether the sweep is complete and found a valid sustainable rate for each curve. */
    public boolean isValid() {
        return run.manifest().complete()
                && curves.stream()
                        .allMatch(curve -> curve.setupValidity().isValid() && curve.maxSustainedPerSecond() > 0);
    }

    /** Returns whether something meets the requirements at every required rate; empty if the user has required none. */
    public Optional<SloVerdict> verdict() {
        return SweepDecision.of(run, sweep, curves).stream()
                .map(SweepDecision::verdict)
                .reduce((one, other) -> one == SloVerdict.FAILS || other == SloVerdict.MEETS ? one : other);
    }

    /** Returns the table of a run; throws {@link java.util.NoSuchElementException} if it is not a sweep. */
    public static SweepTable of(final Run run) {
        final SweepResult sweep = run.manifest().sweep().orElseThrow();
        final Map<Map<String, String>, List<SweepBracket>> brackets = sweep.brackets().stream()
                .collect(Collectors.groupingBy(SweepBracket::params, LinkedHashMap::new, Collectors.toList()));
        final Set<String> varyingParams = RowNames.differingParams(List.copyOf(brackets.keySet()));
        run.rows().stream()
                .flatMap(row -> row.suite().stream())
                .forEach(suite -> varyingParams.addAll(suite.scenarioParameters()));
        varyingParams.addAll(LinkParameter.TCP_SETTINGS);
        varyingParams.addAll(run.manifest().comparison().selectedParams());
        varyingParams.removeAll(ALWAYS_SHOWN_PARAMS);
        return new SweepTable(
                run,
                sweep,
                brackets.values().stream()
                        .map(curveBrackets -> curve(run, curveBrackets, varyingParams))
                        .toList());
    }

    @Override
    public Document document(final boolean isAbridged) {
        return new SweepDocument(run, sweep, curves).document(isAbridged);
    }

    @Override
    public Fields data() {
        return new Fields()
                .with("schema", "fizeau.sweep/2")
                .with("run", run.location())
                .with("label", run.manifest().label())
                .with("topology", run.manifest().topology())
                .with("complete", run.manifest().complete())
                .with("incompleteReason", run.manifest().incompleteReason())
                .with("slo", sweep.slo())
                .with("needs", sweep.needs())
                .with(
                        "decisions",
                        SweepDecision.of(run, sweep, curves).stream()
                                .map(SweepDecision::fields)
                                .toList())
                .with("precision", sweep.precision())
                .with("repeats", sweep.repeats())
                .with("curves", curves.stream().map(this::json).toList());
    }

    private Fields json(final SweepCurve curve) {
        return fields(curve)
                .with(
                        "limitedBy",
                        curve.diagnosis(run)
                                .map(diagnosis -> diagnosis.bottleneck().label())
                                .orElse(""))
                .with("summary", SweepDocument.maxRateText(curve))
                .with(curve.setupValidity().fields())
                .with(
                        "brackets",
                        curve.brackets().stream()
                                .map(bracket -> new Fields()
                                        .with("part", bracket.part())
                                        .with("sustainedPerSecond", bracket.sustainedPerSecond())
                                        .with("failedPerSecond", bracket.failedPerSecond())
                                        .with("state", bracket.state())
                                        .with("generatorLimited", bracket.generatorLimited()))
                                .toList())
                .with(
                        "points",
                        curve.points().stream()
                                .map(point -> fields(point)
                                        .with(point.rowValidity().fields())
                                        .with("outcomeValid", curve.isOutcomeValid(point)))
                                .toList());
    }

    private static Fields fields(final SweepCurve curve) {
        return new Fields()
                .with("variant", curve.key().variant())
                .with("transport", curve.key().transport())
                .with("waitStrategy", curve.waitStrategy())
                .with("messageBytes", curve.key().messageBytes())
                .with("impair", curve.key().param("impair"))
                .with("params", curve.key().params())
                .with("maxSustainedPerSecond", curve.maxSustainedPerSecond())
                .with("minFailedPerSecond", curve.bracket().failedPerSecond())
                .with("state", curve.bracket().state())
                .with("parts", curve.brackets().size())
                .with("partsDisagree", curve.partsDisagree());
    }

    private static Fields fields(final SweepPoint point) {
        return new Fields()
                .with("offeredPerSecond", point.ratePerSecond())
                .with("sentPerSecond", point.achievedPerSecond().fields())
                .with("p50Ns", point.p50Ns().fields())
                .with("p99Ns", point.p99Ns().fields())
                .with("p999Ns", point.p999Ns().fields())
                .with("scheduleLagP99Ns", point.scheduleLagP99Ns().fields())
                .with("sustained", point.sustainedCount())
                .with("failed", point.failedCount())
                .with("inconclusive", point.inconclusiveCount())
                .with("outcome", point.outcome().label())
                .with("reason", point.reasons().stream().distinct().toList());
    }

    @Override
    public CsvRecords records() {
        return new CsvRecords(
                CSV_HEADER,
                curves.stream()
                        .flatMap(curve -> curve.points().stream().map(point -> record(curve, point)))
                        .toList());
    }

    private Fields record(final SweepCurve curve, final SweepPoint point) {
        return fields(curve)
                .with(fields(point))
                .withCsvNames()
                .with(point.rowValidity().columns())
                .with("outcome_valid", curve.isOutcomeValid(point))
                .with("label", run.manifest().label())
                .with("complete", run.manifest().complete());
    }

    private static SweepCurve curve(final Run run, final List<SweepBracket> brackets, final Set<String> varyingParams) {
        final RowKey key = new RowKey("", brackets.get(0).params());
        final List<Row> rows = steps(run, key).toList();
        return new SweepCurve(
                key,
                key.variant().isEmpty()
                        ? run.transportName(key.transport())
                        : key.variant() + ": " + run.manifest().serverOptions().client(key.transport()),
                varyingParams.stream().filter(key.params()::containsKey).toList(),
                rows.stream()
                        .map(Row::waitStrategy)
                        .filter(text -> !text.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", ")),
                brackets,
                rows.stream().map(row -> point(run, row)).toList(),
                Validity.merge(rows.stream().map(row -> Validity.of(run, row))).ofSetup(true));
    }

    /** Returns the rows of a curve by ascending rate, without the interrupted forks. */
    static Stream<Row> steps(final Run run, final RowKey curve) {
        return run.rows().stream()
                .filter(row -> SweepCurve.withoutRate(row).equals(curve.params()))
                .map(row -> row.withForks(row.forks().stream()
                        .filter(fork -> fork.note(Notes.INTERRUPTED).isEmpty())
                        .toList()))
                .filter(row -> !row.forks().isEmpty())
                .sorted(Comparator.comparingDouble(row -> row.key().number(SweepCurve.RATE)));
    }

    /** Uses the decisions that the search made and recorded in the notes of each fork. A confirmation overrules the steps. */
    private static SweepPoint point(final Run run, final Row row) {
        final List<ForkResult> confirmations =
                row.forks().stream().filter(SweepTable::endsConfirmation).toList();
        final List<ForkResult> decisions = confirmations.isEmpty() ? row.forks() : confirmations;
        final int sustainedCount = count(decisions, RateOutcome.PASS);
        final int inconclusiveCount = count(decisions, RateOutcome.INCONCLUSIVE);
        return new SweepPoint(
                row.key().number(SweepCurve.RATE),
                RowMetrics.value(row, Metrics.SEND_RATE),
                RowMetrics.value(row, Metrics.P50),
                RowMetrics.value(row, Metrics.P99),
                RowMetrics.value(row, Metrics.P999),
                RowMetrics.value(row, Metrics.SCHEDULE_LAG),
                sustainedCount,
                count(decisions, RateOutcome.FAIL),
                inconclusiveCount,
                !confirmations.isEmpty(),
                decisions.stream()
                        .map(fork -> fork.note(Notes.SWEEP_REASON))
                        .filter(reason -> !reason.isEmpty())
                        .toList(),
                Validity.of(run, row).ofSetup(false).ofVerdict(count(decisions, RateOutcome.FAIL) > 0),
                Validity.of(run, withInterruptedForks(run, row)));
    }

    private static Row withInterruptedForks(final Run run, final Row step) {
        return run.rows().stream()
                .filter(row -> row.key().equals(step.key()))
                .findFirst()
                .orElseThrow();
    }

    private static int count(final List<ForkResult> decisions, final RateOutcome outcome) {
        return decisions.stream()
                .filter(fork -> fork.note(Notes.SWEEP_OUTCOME).equals(outcome.label()))
                .mapToInt(fork -> endsConfirmation(fork) ? Integer.parseInt(fork.note(Notes.SWEEP_CONFIRMATION)) : 1)
                .sum();
    }

    private static boolean endsConfirmation(final ForkResult fork) {
        return fork.note(Notes.SWEEP_CONFIRMATION).matches("\\d{1,3}");
    }
}
