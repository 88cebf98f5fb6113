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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sweep of one row: the required rates, its rate search, the confirmation, and which steps share a fork. {@link SloCheck} judges each step. Not thread-safe. */
final class RowSweep {
    private static final String RATE = "rate";

    /** The table shows p99, whatever the limits are. */
    private static final SloLimit SHOWN_PERCENTILE =
            SloLimit.parse(List.of("p99=1s")).get(0);

    private static final int EXTENSION_FACTOR = 4;

    /** The first candidate of a search seldom passes, because short steps miss rare pauses. */
    private static final int TYPICAL_CONFIRMING_STEPS = 2 * SweepPlan.CONFIRMATION_FORKS;

    private final PlannedRow baseRow;
    private final SweepPlan plan;
    private final RateSearch search;
    private final Map<Double, Duration> extendedDurations = new HashMap<>();
    private final NavigableMap<Double, SloCheck> missesByRate = new TreeMap<>();
    private Optional<RateConfirmation> confirmation = Optional.empty(); // written by onStep
    private final Set<Double> ratesOfFork = new HashSet<>();
    private int forkCount; // written by beginFork
    private int requiredStepCount; // over all required rates; written by onRequiredStep
    private int confirmingStepCount; // over all candidates; written by onConfirmingFork
    private int confirmingForkCount; // at the current rate; written by onConfirmingFork

    /** The notes of a fork, and its line of progress. */
    record Report(Map<Note, String> notes, String text) {}

    RowSweep(final PlannedRow baseRow, final SweepPlan plan) {
        this.baseRow = baseRow;
        this.plan = plan;
        this.search = plan.newSearch(baseRow);
    }

    /** Returns the next rate to offer, or empty if the sweep of this row has finished. A fork begins with the required rates. */
    OptionalDouble nextRate() {
        return isRequiredNext() ? OptionalDouble.of(nextRequiredRate()) : nextSearchedRate();
    }

    private OptionalDouble nextSearchedRate() {
        return confirmation.map(RateConfirmation::nextRate).orElseGet(search::nextRate);
    }

    private double nextRequiredRate() {
        return plan.requiredRates().get(requiredStepCount % plan.requiredRates().size());
    }

    private boolean isRequiredNext() {
        return remainingRequiredSteps() > 0
                && (requiredStepCount < forkCount * plan.requiredRates().size()
                        || nextSearchedRate().isEmpty());
    }

    private int remainingRequiredSteps() {
        return SweepPlan.CONFIRMATION_FORKS * plan.requiredRates().size() - requiredStepCount;
    }

    /** Announces a new client and server. */
    void beginFork() {
        forkCount++;
        ratesOfFork.clear();
    }

    /**
     * Returns whether the current client and server can run the next step. The first fork searches, and the others check its result.
     * A check needs a fork that has not seen its rate, except that the last confirming fork also takes all later confirmations.
     */
    boolean continuesInFork() {
        if (nextRate().isEmpty()) {
            return false;
        }
        if (isRequiredNext()) {
            return requiredStepCount < forkCount * plan.requiredRates().size();
        }
        return isSearching()
                || (forkCount > 1 && !ratesOfFork.contains(nextRate().orElseThrow()))
                || (confirmation.isPresent() && forkCount >= SweepPlan.CONFIRMATION_FORKS);
    }

    private boolean isSearching() {
        return confirmation.isEmpty() && search.isSearching();
    }

    Duration estimateRemainingTime() {
        if (nextRate().isEmpty()) {
            return Duration.ZERO;
        }
        final int forks = plan.isConfirmed() || !plan.requiredRates().isEmpty()
                ? SweepPlan.CONFIRMATION_FORKS
                : 1 + plan.rounds();
        final int confirmingSteps = plan.isConfirmed() && nextSearchedRate().isPresent()
                ? Math.max(
                        SweepPlan.CONFIRMATION_FORKS - confirmingForkCount,
                        TYPICAL_CONFIRMING_STEPS - confirmingStepCount)
                : 0;
        return plan.estimate(
                baseRow,
                Math.max(0, forks - forkCount),
                search.remainingSteps(),
                typicalStepTime(),
                confirmingSteps + remainingRequiredSteps());
    }

    /** Near a required rate, a step with only the fewest samples of a limited percentile seldom decides, and is then extended. */
    private Duration typicalStepTime() {
        final Duration sampleTime = plan.requiredRates().isEmpty() || !plan.isConfirmed()
                ? Duration.ZERO
                : sampleTime(plan.requiredRates().getFirst()).orElse(Duration.ZERO);
        return Collections.max(List.of(plan.stepTime(), sampleTime.multipliedBy(EXTENSION_FACTOR)));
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
                confirmation.isPresent() || isRequiredNext()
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
        final Report report;
        if (isRequiredNext()) {
            report = onRequiredStep(ratePerSecond, run, row);
        } else {
            report = confirmation.isPresent()
                    ? onConfirmingFork(ratePerSecond, run, row)
                    : onStep(ratePerSecond, run, row);
            ratesOfFork.add(ratePerSecond);
        }
        return report;
    }

    /** All forks at a required rate run, whatever their outcomes. */
    private Report onRequiredStep(final double ratePerSecond, final Run run, final Row row) {
        final int count = requiredStepCount++ / plan.requiredRates().size() + 1;
        final String text = "your rate " + count + '/' + SweepPlan.CONFIRMATION_FORKS + ": ";
        if (count < SweepPlan.CONFIRMATION_FORKS) {
            return new Report(Map.of(Notes.SWEEP_OUTCOME, "confirming"), text + latencyText(lastForks(row, 1)));
        }
        return confirmed(ratePerSecond, SloCheck.provisional(run, row, plan.limits()), count, text, row);
    }

    private static Row lastForks(final Row row, final int count) {
        return row.withForks(
                row.forks().subList(row.forks().size() - count, row.forks().size()));
    }

    private Report onStep(final double ratePerSecond, final Run run, final Row row) {
        final SloCheck check = SloCheck.provisional(run, lastForks(row, 1), plan.limits());
        final Duration time = forkAt(ratePerSecond).timing().measuredTime();
        final boolean isWarm = plan.searchesWarm() && (forkCount == 1 || isSearching());
        if (check.cause() == SloCause.SHORT_MEASUREMENT
                && time.compareTo(ExperimentKeys.MAX_STEP_TIME) < 0
                && (plan.requiredRates().isEmpty() || !extendedDurations.containsKey(ratePerSecond))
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
            confirmation = Optional.of(new RateConfirmation(
                    search, plan.precision(), !plan.requiredRates().isEmpty()));
        }
        return new Report(record(ratePerSecond, check), describe(check, lastForks(row, 1)));
    }

    /** Decides a confirmation after its last step, or after one that fails alone. */
    private Report onConfirmingFork(final double ratePerSecond, final Run run, final Row row) {
        final int count = ++confirmingForkCount;
        confirmingStepCount++;
        final String text = "confirmation " + count + '/' + SweepPlan.CONFIRMATION_FORKS + ": ";
        SloCheck check = SloCheck.provisional(run, lastForks(row, 1), plan.limits());
        if (check.verdict() != SloVerdict.FAILS) {
            check = SloCheck.provisional(run, lastForks(row, 1), List.of());
        }
        if (check.verdict() == SloVerdict.MEETS) {
            if (count < SweepPlan.CONFIRMATION_FORKS) {
                return new Report(Map.of(Notes.SWEEP_OUTCOME, "confirming"), text + latencyText(lastForks(row, 1)));
            }
            // The search has selected its steps for passing, so the confirming forks must pass alone.
            check = SloCheck.provisional(run, lastForks(row, count), plan.limits());
        }
        if (check.verdict() == SloVerdict.MEETS) {
            check = SloCheck.provisional(run, row, plan.limits()); // the table prints the percentiles of all forks
        }
        confirmingForkCount = 0;
        confirmation.orElseThrow().onOutcome(StepOutcome.of(check));
        return confirmed(ratePerSecond, check, count, text, row);
    }

    private Report confirmed(
            final double ratePerSecond, final SloCheck check, final int stepCount, final String text, final Row row) {
        final Map<Note, String> notes = new HashMap<>(record(ratePerSecond, check));
        notes.put(Notes.SWEEP_CONFIRMATION, Integer.toString(stepCount));
        return new Report(notes, text + describe(check, row));
    }

    /** Remembers why a rate was missed, and returns the notes of the check. */
    private Map<Note, String> record(final double ratePerSecond, final SloCheck check) {
        if (StepOutcome.of(check) == StepOutcome.FAIL || check.cause() == SloCause.SCHEDULE_LAG) {
            missesByRate.put(ratePerSecond, check);
        }
        return Map.of(Notes.SWEEP_OUTCOME, StepOutcome.of(check).label(), Notes.SWEEP_REASON, check.reason());
    }

    /** Returns the outcome with its reason or, for a pass, with the latency of the given forks. */
    private static String describe(final SloCheck check, final Row row) {
        return StepOutcome.of(check).label()
                + (check.verdict() == SloVerdict.MEETS ? ", " + latencyText(row) : ": " + check.reason());
    }

    private static String latencyText(final Row row) {
        return "p50 " + RowMetrics.value(row, Metrics.P50).text() + ", p99 "
                + RowMetrics.value(row, Metrics.P99).text();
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
