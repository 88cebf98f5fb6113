package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.common.latency.LatencyDistribution;
import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.JmhArguments;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.plan.TransportRows;
import io.fizeau.bench.coordinator.runfolder.BracketEntry;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunRecorder;
import io.fizeau.bench.coordinator.runfolder.SweepEntry;
import io.fizeau.bench.coordinator.source.Testbed;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import io.fizeau.bench.fork.load.Arrivals;
import io.fizeau.bench.suite.Suites;
import io.fizeau.core.error.TransportException;
import io.fizeau.core.registry.ConfiguredTransport;
import io.fizeau.core.transport.Guarantee;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.LinkLoad;
import io.fizeau.results.metric.Saturation;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.ForkImpact;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.slo.SloLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import org.openjdk.jmh.results.RunResult;

/**
 * Runs a rate sweep in rounds. In each round, every transport with an unfinished search runs one step in its own fork.
 * The order is shuffled by the seed, so that a period of host noise does not bias one transport. Results are persisted
 * before the next fork starts. Not thread-safe.
 */
public final class SweepRunner {
    /** A step cannot show that a rate is sustained if it offered less than this fraction of it. */
    private static final double MIN_OFFERED_FRACTION = 0.9;

    private final SweepPlan plan;
    private final Testbed testbed;
    private final ProgressListener progress;
    private final GracefulShutdown shutdown;
    private final Map<PlannedRow, RowSweep> rowSweeps = new LinkedHashMap<>();
    private long elapsedNs; // written by step
    private int stepCount; // written by step

    /**
     * Creates a sweep.
     *
     * @param testbed runs the steps; the caller keeps ownership.
     * @param shutdown signals an early stop.
     */
    public SweepRunner(
            final SweepPlan plan,
            final Testbed testbed,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {

        this.plan = plan;
        this.testbed = testbed;
        this.progress = progress;
        this.shutdown = shutdown;
        plan.rows().rows().forEach(row -> rowSweeps.put(row, new RowSweep(row, plan, criterion(row))));
    }

    /**
     * Runs the sweep until it completes or is interrupted.
     *
     * @param folder the run folder; its manifest is consistent at all times.
     * @return the outcome; a transport that sustained no rate counts as failed.
     */
    public RunOutcome run(final RunFolder folder, final RunRecorder recorder) {
        recorder.onSweep(toManifestEntry());
        int round = 0;
        for (List<PlannedRow> unfinished = unfinishedRows();
                !unfinished.isEmpty() && !isStopped(recorder);
                unfinished = unfinishedRows()) {
            final List<PlannedRow> order = plan.executionOrder(unfinished, round);
            for (int position = 0; position < order.size() && !isStopped(recorder); position++) {
                runStep(folder, recorder, order.get(position), round, position);
            }
            if (!isStopped(recorder)) {
                recorder.onRoundEnd();
            }
            round++;
        }
        final boolean isComplete = !isStopped(recorder);
        recorder.onSweep(toManifestEntry());
        recorder.finish(
                isComplete,
                isComplete
                        ? ""
                        : RunOutcome.stopReason("after " + recorder.forkCount() + " forks", recorder.writeError()));
        final long failedRowCount = rowSweeps.values().stream()
                .filter(rowSweep -> rowSweep.result().sustainedPerSecond() == 0)
                .count();
        return new RunOutcome(!isStopped(recorder), recorder.writeError(), failedRowCount);
    }

    private boolean isStopped(final RunRecorder recorder) {
        return shutdown.isRequested() || !recorder.writeError().isEmpty();
    }

    private List<PlannedRow> unfinishedRows() {
        return rowSweeps.entrySet().stream()
                .filter(entry -> entry.getValue().nextRate().isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private void runStep(
            final RunFolder folder,
            final RunRecorder recorder,
            final PlannedRow baseRow,
            final int round,
            final int position) {
        final RowSweep rowSweep = Objects.requireNonNull(rowSweeps.get(baseRow));
        final double rate = rowSweep.nextRate().orElseThrow();
        final Duration duration = rowSweep.durationAt(rate);
        final PlannedRow row = rowSweep.rowAt(rate);
        final String title = "[" + (recorder.forkCount() + 1) + ", about "
                + NumberFormats.estimate(estimateRemainingTime()) + " left] " + row + " ... ";
        progress.onDetail(title);

        final long startNs = System.nanoTime();
        final JmhArguments jmh = plan.rows().jmh(baseRow).withOneIteration(duration);
        final ForkOutcome outcome = excuseLoadShedding(testbed.runStep(folder, row, jmh, recorder.forkCount(), round));
        if (!rowSweep.isConfirming()) {
            elapsedNs += System.nanoTime() - startNs;
            stepCount++;
        }
        if (shutdown.isRequested() && !outcome.isOk()) {
            recorder.add(row, round, position, outcome.asInterrupted());
            return;
        }
        final StepEvaluation evaluation = evaluate(rowSweep, outcome, rate, duration);
        final StepReport report = rowSweep.isConfirming()
                ? rowSweep.onConfirmingFork(rate, evaluation)
                : rowSweep.onStep(rate, evaluation);
        recorder.onSweep(toManifestEntry());
        recorder.add(row, round, position, outcome.withNotes(report.notes()));
        progress.onMessage(title + report.text());
    }

    /** A sweep overloads the server on purpose, so failed requests fail only their rate. */
    private static ForkOutcome excuseLoadShedding(final ForkOutcome outcome) {
        return outcome.withFindings(outcome.findings().stream()
                .map(finding -> finding.reportsFailedRequests()
                        ? new ForkFinding(finding.kind(), ForkImpact.DISTORTION, finding.label(), finding.text())
                        : finding)
                .toList());
    }

    private static StepEvaluation evaluate(
            final RowSweep rowSweep, final ForkOutcome outcome, final double rate, final Duration duration) {
        final RunResult result = outcome.result();
        if (outcome.findings().stream().anyMatch(ForkFinding::reportsFailedRequests)) {
            return StepEvaluation.saturated(outcome.reason());
        }
        if (result == null) {
            return Saturation.isAbandoned(outcome.findings())
                    ? StepEvaluation.saturated("the backlog did not drain")
                    : new StepEvaluation(StepOutcome.FAIL, "the fork failed: " + outcome.reason());
        }
        try {
            return rowSweep.evaluate(result, rate, duration);
        } catch (final TransportException e) {
            return new StepEvaluation(StepOutcome.FAIL, String.valueOf(e.getMessage()));
        }
    }

    private Duration estimateRemainingTime() {
        final int remainingSteps =
                rowSweeps.values().stream().mapToInt(RowSweep::remainingSteps).sum();
        final Duration step =
                stepCount == 0 ? SweepPlan.stepDuration(plan.stepTime()) : Duration.ofNanos(elapsedNs / stepCount);
        final int confirmingForks = rowSweeps.values().stream()
                .mapToInt(RowSweep::remainingConfirmingForks)
                .sum();
        return step.multipliedBy(remainingSteps)
                .plus(SweepPlan.stepDuration(plan.confirmationTime()).multipliedBy(confirmingForks));
    }

    private SweepEntry toManifestEntry() {
        return new SweepEntry(
                plan.limits().stream().map(SloLimit::text).toList(),
                plan.initialRatePerSecond(),
                plan.precision(),
                plan.rounds(),
                rowSweeps.values().stream().map(RowSweep::result).toList());
    }

    private SustainedRateCriterion criterion(final PlannedRow row) {
        final ConfiguredTransport transport = plan.rows().transports().stream()
                .filter(candidate -> candidate.spec().text().equals(TransportRows.transport(row)))
                .findFirst()
                .orElseThrow();
        return new SustainedRateCriterion(
                plan.limits(),
                transport.guarantees().has(Guarantee.RELIABLE),
                transport.guarantees().has(Guarantee.ORDERED));
    }

    /** The notes of a fork, and its line of progress. */
    private record StepReport(Map<Note, String> notes, String text) {}

    /** The sweep state of one row: its rate search, the confirmation, and its step durations. Not thread-safe. */
    private static final class RowSweep {
        private static final String RATE = "rate";

        /**
         * The required number of samples above a percentile: ten, plus 10% because a Poisson process may produce fewer
         * messages than its mean.
         */
        private static final double MIN_TAIL_SAMPLES = 11;

        /** The schedule lag is checked at p99, regardless of the SLOs. */
        private static final double MIN_PERCENTILE = 99;

        private static final int EXTENSION_FACTOR = 4;
        private static final double NS_PER_SECOND = 1e9;

        private final PlannedRow baseRow;
        private final SweepPlan plan;
        private final SustainedRateCriterion criterion;
        private final RateSearch search;
        private final Map<Double, Duration> extendedDurations = new HashMap<>();
        private final Map<Double, StepEvaluation> failuresByRate = new HashMap<>();
        private final Map<Double, List<StepMetrics>> forksByRate = new HashMap<>();
        private Optional<RateConfirmation> confirmation = Optional.empty(); // written by onStep
        private int confirmingForkCount; // at the current rate; written by onConfirmingFork

        RowSweep(final PlannedRow baseRow, final SweepPlan plan, final SustainedRateCriterion criterion) {
            this.baseRow = baseRow;
            this.plan = plan;
            this.criterion = criterion;
            this.search = plan.newSearch();
        }

        /** Returns the next rate to offer, or empty if the search has finished. */
        OptionalDouble nextRate() {
            return confirmation.map(RateConfirmation::nextRate).orElseGet(search::nextRate);
        }

        boolean isConfirming() {
            return confirmation.isPresent();
        }

        int remainingConfirmingForks() {
            return plan.isConfirmed() && nextRate().isPresent()
                    ? SweepPlan.CONFIRMATION_FORKS - confirmingForkCount
                    : 0;
        }

        int remainingSteps() {
            return search.remainingSteps();
        }

        PlannedRow rowAt(final double ratePerSecond) {
            final Map<String, String> params = new LinkedHashMap<>(baseRow.params());
            params.put(RATE, NumberFormats.plain(ratePerSecond));
            return new PlannedRow(
                    baseRow.benchmark(),
                    params,
                    baseRow.name(),
                    WorkloadLabel.of(params) + " at " + NumberFormats.plain(ratePerSecond) + "/s"
                            + (params.containsKey("impair") ? ' ' + params.get("impair") : "")
                            + (params.containsKey(Params.CONGESTION) ? ' ' + params.get(Params.CONGESTION) : "")
                            + effectLabel(),
                    1);
        }

        private String effectLabel() {
            return Suites.forPlanning(baseRow.benchmark()).descriptor().effectParameters().stream()
                    .map(name -> ' ' + name + '=' + baseRow.params().get(name))
                    .collect(Collectors.joining());
        }

        /** Returns the step duration. It covers a replayed trace, up to the maximum duration. */
        Duration durationAt(final double ratePerSecond) {
            final long traceMs = (long)
                    Math.ceil(1_000 * ReplayTrace.rowCountOf(baseRow.params()).orElse(0) / ratePerSecond);
            final Duration time = isConfirming() ? plan.confirmationTime() : durationForPercentilesAt(ratePerSecond);
            return Duration.ofMillis(
                    Math.max(time.toMillis(), Math.min(traceMs, ExperimentKeys.MAX_STEP_TIME.toMillis())));
        }

        /** Returns the step duration that gives the percentiles enough tail samples. */
        private Duration durationForPercentilesAt(final double ratePerSecond) {
            final Duration extendedTime = extendedDurations.get(ratePerSecond);
            if (extendedTime != null) {
                return extendedTime;
            }
            final double requiredSeconds = requiredMessages() / ratePerSecond;
            // Uses the default duration if even the maximum duration is too short. The maximum response time or a lower
            // percentile may still decide the outcome.
            return requiredSeconds > ExperimentKeys.MAX_STEP_TIME.toSeconds()
                            || requiredSeconds * NS_PER_SECOND
                                    <= plan.stepTime().toNanos()
                    ? plan.stepTime()
                    : Duration.ofMillis((long) Math.ceil(requiredSeconds * 1_000));
        }

        StepEvaluation evaluate(final RunResult result, final double ratePerSecond, final Duration duration) {
            // The replayed part of a trace need not have the trace's mean rate.
            final double offeredPerSecond =
                    ReplayTrace.rowCountOf(baseRow.params()).isPresent()
                            ? StepMetrics.scheduledPerSecond(result)
                            : ratePerSecond;
            final StepMetrics metrics = StepMetrics.of(result);
            forksAt(ratePerSecond).add(metrics);
            final SustainedRateCriterion forkCriterion = isConfirming() ? criterion.withoutLimits() : criterion;
            final StepEvaluation evaluation = forkCriterion.evaluate(
                    metrics, Arrivals.parse(plan.arrivals(), offeredPerSecond, 0), duration.toNanos() / NS_PER_SECOND);
            if (evaluation.outcome() == StepOutcome.FAIL
                    && new LinkLoad(label -> StepMetrics.score(result, label)).isRelayLimited()) {
                return new StepEvaluation(StepOutcome.FAIL, "the link emulator was too slow", true, true);
            }
            return evaluation.outcome() == StepOutcome.PASS && offeredPerSecond < MIN_OFFERED_FRACTION * ratePerSecond
                    ? new StepEvaluation(
                            StepOutcome.INCONCLUSIVE,
                            "the replayed start of the trace is below its mean rate: use a shorter trace")
                    : evaluation;
        }

        /**
         * Lengthens the next step of a rate after an inconclusive step, if a longer step can collect enough samples.
         * Returns true in that case, and the inconclusive step is then not counted.
         */
        private boolean tryExtend(final double ratePerSecond, final Duration duration) {
            final boolean canExtend = duration.compareTo(ExperimentKeys.MAX_STEP_TIME) < 0
                    && requiredMessages() <= ratePerSecond * ExperimentKeys.MAX_STEP_TIME.toSeconds();
            if (canExtend) {
                final Duration extendedDuration = duration.multipliedBy(EXTENSION_FACTOR);
                extendedDurations.put(
                        ratePerSecond,
                        extendedDuration.compareTo(ExperimentKeys.MAX_STEP_TIME) > 0
                                ? ExperimentKeys.MAX_STEP_TIME
                                : extendedDuration);
            }
            return canExtend;
        }

        StepReport onStep(final double ratePerSecond, final StepEvaluation evaluation) {
            final String text = describe(ratePerSecond, evaluation);
            if (evaluation.outcome() == StepOutcome.INCONCLUSIVE
                    && tryExtend(ratePerSecond, durationAt(ratePerSecond))) {
                final double extendedNs = (double) durationAt(ratePerSecond).toNanos();
                return new StepReport(
                        Map.of(Notes.SWEEP_OUTCOME, "extended"),
                        text + "; repeating for " + NumberFormats.duration(extendedNs));
            }
            search.onOutcome(ratePerSecond, evaluation.outcome());
            if (evaluation.isSaturated()) {
                search.onSaturated(ratePerSecond);
            }
            recordFailure(ratePerSecond, evaluation);
            if (plan.isConfirmed() && search.nextRate().isEmpty()) {
                confirmation = Optional.of(new RateConfirmation(search, plan.precision()));
            }
            return new StepReport(
                    Map.of(Notes.SWEEP_OUTCOME, evaluation.outcome().label(), Notes.SWEEP_REASON, evaluation.reason()),
                    text);
        }

        /** Decides a confirmation after its last fork, or after one that did not sustain the rate. */
        StepReport onConfirmingFork(final double ratePerSecond, final StepEvaluation forkEvaluation) {
            final int forkCount = ++confirmingForkCount;
            final String text = "confirmation " + forkCount + '/' + SweepPlan.CONFIRMATION_FORKS;
            final boolean isSustained = forkEvaluation.outcome() == StepOutcome.PASS;
            if (isSustained && forkCount < SweepPlan.CONFIRMATION_FORKS) {
                return new StepReport(Map.of(Notes.SWEEP_OUTCOME, "confirming"), text);
            }
            final StepEvaluation evaluation = isSustained ? checkMergedLatency(forksAt(ratePerSecond)) : forkEvaluation;
            confirmingForkCount = 0;
            confirmation.orElseThrow().onOutcome(evaluation.outcome());
            recordFailure(ratePerSecond, evaluation);
            return new StepReport(
                    Map.of(
                            Notes.SWEEP_OUTCOME, evaluation.outcome().label(),
                            Notes.SWEEP_REASON, evaluation.reason(),
                            Notes.SWEEP_CONFIRMATION, Integer.toString(forkCount)),
                    text + ": " + describe(ratePerSecond, evaluation));
        }

        /**
         * Judges the confirming forks alone, because the search has selected its steps for passing. A pass must also hold for
         * all forks of the rate, whose percentiles the table prints.
         */
        private StepEvaluation checkMergedLatency(final List<StepMetrics> forks) {
            final StepEvaluation evaluation =
                    criterion.checkLatency(forks.subList(forks.size() - SweepPlan.CONFIRMATION_FORKS, forks.size()));
            return evaluation.outcome() == StepOutcome.PASS ? criterion.checkLatency(forks) : evaluation;
        }

        private void recordFailure(final double ratePerSecond, final StepEvaluation evaluation) {
            if (evaluation.outcome() == StepOutcome.FAIL) {
                failuresByRate.put(ratePerSecond, evaluation);
            }
        }

        private List<StepMetrics> forksAt(final double ratePerSecond) {
            return forksByRate.computeIfAbsent(ratePerSecond, any -> new ArrayList<>());
        }

        /** Returns the outcome with its reason or, for a pass, with the latency of the rate's forks so far. */
        private String describe(final double ratePerSecond, final StepEvaluation evaluation) {
            final String label = evaluation.outcome().label();
            if (evaluation.outcome() != StepOutcome.PASS) {
                return label + ": " + evaluation.reason();
            }
            final LatencyDistribution response = LatencyDistribution.merge(
                    forksAt(ratePerSecond).stream().map(StepMetrics::response).toList());
            return label + ", p50 " + NumberFormats.duration((double) response.percentileNs(50))
                    + (response.isSupported(99)
                            ? ", p99 " + NumberFormats.duration((double) response.percentileNs(99))
                            : "");
        }

        /** Returns the current result for the manifest. */
        BracketEntry result() {
            final RateBracket bracket =
                    confirmation.map(RateConfirmation::bracket).orElseGet(search::bracket);
            final Map<String, String> params = new LinkedHashMap<>(baseRow.params());
            params.remove(RATE);
            final double failedRate = bracket.failedPerSecond();
            final StepEvaluation failure = failuresByRate.get(failedRate);
            return new BracketEntry(
                    params,
                    bracket.sustainedPerSecond(),
                    Double.isNaN(failedRate) ? null : (Double) failedRate,
                    bracket.state().name(),
                    failure == null ? "" : failure.reason(),
                    failure != null && failure.isGeneratorLimited());
        }

        private double requiredMessages() {
            double percentile = MIN_PERCENTILE;
            for (final SloLimit limit : plan.limits()) {
                percentile = limit.isMax() ? percentile : Math.max(percentile, limit.percentile());
            }
            return MIN_TAIL_SAMPLES * 100 / (100 - percentile);
        }
    }
}
