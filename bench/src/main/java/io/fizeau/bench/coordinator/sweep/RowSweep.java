package io.fizeau.bench.coordinator.sweep;

import io.fizeau.bench.common.workload.ReplayTrace;
import io.fizeau.bench.coordinator.experiment.ExperimentKeys;
import io.fizeau.bench.coordinator.experiment.Params;
import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.suite.Suites;
import io.fizeau.results.document.NumberFormats;
import io.fizeau.results.metric.RowMetrics;
import io.fizeau.results.run.Note;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.SweepBracket;
import io.fizeau.results.run.WorkloadLabel;
import io.fizeau.results.slo.SloCause;
import io.fizeau.results.slo.SloCheck;
import io.fizeau.results.slo.SloLimit;
import io.fizeau.results.slo.SloVerdict;
import io.fizeau.results.suite.Metrics;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sweep of one row: its rate search, the confirmation, and its step durations. {@link SloCheck} judges each step. Not thread-safe. */
final class RowSweep {
    private static final String RATE = "rate";

    /** The table shows p99, whatever the limits are. */
    private static final SloLimit SHOWN_PERCENTILE =
            SloLimit.parse(List.of("p99=1s")).get(0);

    private static final int EXTENSION_FACTOR = 4;

    private final PlannedRow baseRow;
    private final SweepPlan plan;
    private final RateSearch search;
    private final Map<Double, Duration> extendedDurations = new HashMap<>();
    private final NavigableMap<Double, SloCheck> missesByRate = new TreeMap<>();
    private Optional<RateConfirmation> confirmation = Optional.empty(); // written by onStep
    private boolean isWarm; // written by setWarm
    private int confirmingForkCount; // at the current rate; written by onConfirmingFork

    /** The notes of a fork, and its line of progress. */
    record Report(Map<Note, String> notes, String text) {}

    RowSweep(final PlannedRow baseRow, final SweepPlan plan) {
        this.baseRow = baseRow;
        this.plan = plan;
        this.search = plan.newSearch(baseRow);
        this.isWarm = plan.searchesWarm();
    }

    /** Returns the next rate to offer, or empty if the search has finished. */
    OptionalDouble nextRate() {
        return confirmation.map(RateConfirmation::nextRate).orElseGet(search::nextRate);
    }

    /** Returns whether the bounds are still unknown. */
    boolean isSearching() {
        return confirmation.isEmpty() && search.isSearching();
    }

    /** Sets whether the next steps share a warm JVM. */
    void setWarm(final boolean sharesJvm) {
        isWarm = sharesJvm;
    }

    Duration estimateRemainingTime() {
        final boolean needsConfirmation = plan.isConfirmed() && nextRate().isPresent();
        return plan.estimate(
                baseRow,
                search.remainingSteps(),
                isWarm,
                needsConfirmation ? SweepPlan.CONFIRMATION_FORKS - confirmingForkCount : 0);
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

    /** Returns how the next fork at a rate runs. It covers a trace and the samples of each percentile, up to the longest step. */
    ForkPlan forkAt(final double ratePerSecond) {
        final long traceMs = (long)
                Math.ceil(1_000 * ReplayTrace.rowCountOf(baseRow.params()).orElse(0) / ratePerSecond);
        final Duration step = Collections.max(List.of(
                confirmation.isPresent()
                        ? plan.confirmationTime()
                        : extendedDurations.getOrDefault(ratePerSecond, plan.stepTime()),
                // If no step has enough samples, the maximum or a lower percentile may still decide.
                sampleTime(ratePerSecond).orElse(Duration.ZERO),
                Duration.ofMillis(Math.min(traceMs, ExperimentKeys.MAX_STEP_TIME.toMillis()))));
        final ForkPlan fork = plan.rows().fork(baseRow);
        return new ForkPlan(fork.options(), fork.timing().atLeast(step));
    }

    /** Returns the time that gives each percentile enough samples; empty if it exceeds the longest step. */
    private Optional<Duration> sampleTime(final double ratePerSecond) {
        return Stream.concat(plan.limits().stream(), Stream.of(SHOWN_PERCENTILE))
                .map(limit -> limit.sampleTime(ratePerSecond))
                .max(Comparator.naturalOrder())
                .filter(time -> time.compareTo(ExperimentKeys.MAX_STEP_TIME) <= 0);
    }

    /**
     * Advances the search by the last fork of a recorded row.
     *
     * @param row all forks at the rate.
     */
    Report onFork(final double ratePerSecond, final Run run, final Row row) {
        return confirmation.isPresent() ? onConfirmingFork(ratePerSecond, run, row) : onStep(ratePerSecond, run, row);
    }

    private static Row lastForks(final Row row, final int count) {
        return row.withForks(
                row.forks().subList(row.forks().size() - count, row.forks().size()));
    }

    private Report onStep(final double ratePerSecond, final Run run, final Row row) {
        final SloCheck check = SloCheck.provisional(run, lastForks(row, 1), plan.limits());
        final Duration time = forkAt(ratePerSecond).timing().measuredTime();
        if (check.cause() == SloCause.SHORT_MEASUREMENT
                && time.compareTo(ExperimentKeys.MAX_STEP_TIME) < 0
                && sampleTime(ratePerSecond).isPresent()) {
            final Duration longer =
                    Collections.min(List.of(time.multipliedBy(EXTENSION_FACTOR), ExperimentKeys.MAX_STEP_TIME));
            extendedDurations.put(ratePerSecond, longer);
            return new Report(
                    Map.of(Notes.SWEEP_OUTCOME, "extended"),
                    describe(check, row) + "; repeating for " + NumberFormats.duration((double) longer.toNanos()));
        }
        search.onOutcome(ratePerSecond, StepOutcome.of(check), isWarm);
        if (check.cause() == SloCause.SATURATION || check.cause() == SloCause.EMULATOR) {
            search.onSaturated(ratePerSecond);
        }
        if (plan.isConfirmed() && search.nextRate().isEmpty()) {
            confirmation = Optional.of(new RateConfirmation(search, plan.precision()));
        }
        return new Report(record(ratePerSecond, check), describe(check, row));
    }

    /** Decides a confirmation after its last fork, or after one that did not sustain the rate. */
    private Report onConfirmingFork(final double ratePerSecond, final Run run, final Row row) {
        final int forkCount = ++confirmingForkCount;
        final String text = "confirmation " + forkCount + '/' + SweepPlan.CONFIRMATION_FORKS;
        SloCheck check = SloCheck.provisional(run, lastForks(row, 1), List.of());
        if (check.verdict() == SloVerdict.MEETS) {
            if (forkCount < SweepPlan.CONFIRMATION_FORKS) {
                return new Report(Map.of(Notes.SWEEP_OUTCOME, "confirming"), text);
            }
            // The search has selected its steps for passing, so the confirming forks must pass alone.
            check = SloCheck.provisional(run, lastForks(row, forkCount), plan.limits());
        }
        if (check.verdict() == SloVerdict.MEETS) {
            check = SloCheck.provisional(run, row, plan.limits()); // the table prints the percentiles of all forks
        }
        confirmingForkCount = 0;
        confirmation.orElseThrow().onOutcome(StepOutcome.of(check));
        final Map<Note, String> notes = new HashMap<>(record(ratePerSecond, check));
        notes.put(Notes.SWEEP_CONFIRMATION, Integer.toString(forkCount));
        return new Report(notes, text + ": " + describe(check, row));
    }

    /** Remembers why a rate was missed, and returns the notes of the check. */
    private Map<Note, String> record(final double ratePerSecond, final SloCheck check) {
        if (StepOutcome.of(check) == StepOutcome.FAIL || check.cause() == SloCause.SCHEDULE_LAG) {
            missesByRate.put(ratePerSecond, check);
        }
        return Map.of(Notes.SWEEP_OUTCOME, StepOutcome.of(check).label(), Notes.SWEEP_REASON, check.reason());
    }

    /** Returns the outcome with its reason or, for a pass, with the latency of the rate's forks so far. */
    private static String describe(final SloCheck check, final Row row) {
        return StepOutcome.of(check).label()
                + (check.verdict() == SloVerdict.MEETS
                        ? ", p50 " + RowMetrics.value(row, Metrics.P50).text() + ", p99 "
                                + RowMetrics.value(row, Metrics.P99).text()
                        : ": " + check.reason());
    }

    /** Returns the current result for the manifest. The harness is its limit if it caused the miss of the next higher rate. */
    SweepBracket result() {
        final RateBracket bracket = confirmation.map(RateConfirmation::bracket).orElseGet(search::bracket);
        final Map<String, String> params = new LinkedHashMap<>(baseRow.params());
        params.remove(RATE);
        final double failedRate = bracket.failedPerSecond();
        return new SweepBracket(
                params,
                bracket.sustainedPerSecond(),
                failedRate,
                bracket.state().name(),
                Optional.ofNullable(missesByRate.get(failedRate))
                        .map(SloCheck::reason)
                        .orElse(""),
                Optional.ofNullable(missesByRate.higherEntry(bracket.sustainedPerSecond()))
                        .map(miss -> miss.getValue().cause())
                        .filter(cause -> cause == SloCause.EMULATOR || cause == SloCause.SCHEDULE_LAG)
                        .isPresent(),
                0);
    }
}
