package io.fizeau.bench.engine;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostMemory;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Notes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Runs a schedule, round by round. A failure affects only its own fork, and each result is written as soon as its fork or slice
 * group has ended. An instance runs once, on one thread.
 */
public final class Engine {
    /** A row is abandoned after this many consecutive failures. */
    private static final int MAX_CONSECUTIVE_FAILURES = 2;

    private final Schedule schedule;
    private final RunWriter writer;
    private final ProgressListener progress;
    private final BooleanSupplier isInterrupted;
    private final ScenarioRunner scenarioRunner;
    private final Map<PlannedRow, Integer> consecutiveFailures = new HashMap<>();
    private final Map<PlannedRow, Duration> forkTimes = new HashMap<>(); // each row's share of its last round
    private final Set<String> failedServers = new HashSet<>();
    private int failedForkCount; // written by recordOutcome
    private Duration recordedTime = Duration.ZERO; // written by runStage

    /**
     * Creates an engine.
     *
     * @param launchers the launcher of each variant, by variant name; the caller keeps ownership.
     * @param isInterrupted returns whether the run must end now.
     */
    public Engine(
            final Schedule schedule,
            final Map<String, ? extends ForkLauncher> launchers,
            final RunWriter writer,
            final ProgressListener progress,
            final BooleanSupplier isInterrupted) {
        this(
                schedule,
                launchers,
                writer,
                progress,
                isInterrupted,
                new HostMemory(HostFiles.ofThisHost())::availableBytes);
    }

    Engine(
            final Schedule schedule,
            final Map<String, ? extends ForkLauncher> launchers,
            final RunWriter writer,
            final ProgressListener progress,
            final BooleanSupplier isInterrupted,
            final LongSupplier availableBytes) {
        this.schedule = schedule;
        this.writer = writer;
        this.progress = progress;
        this.isInterrupted = isInterrupted;
        this.scenarioRunner =
                new ScenarioRunner(schedule, writer, launchers, availableBytes, progress, this::isStopped);
    }

    /**
     * Runs all rounds. Stops early if the run is interrupted or a file cannot be written.
     *
     * @param sequentialStop adds rounds for the scenarios that have no verdict yet; empty to run exactly the scheduled rounds.
     */
    public RunOutcome run(final Optional<SequentialStop> sequentialStop) {
        final List<List<PlannedRow>> stages =
                sequentialStop.map(stop -> stop.stages(schedule)).orElse(List.of(schedule.rows()));
        final Set<PlannedRow> laterRows = new HashSet<>(schedule.rows());
        int finishedRounds = 0;
        for (final List<PlannedRow> stage : stages) {
            stage.forEach(laterRows::remove);
            sequentialStop.ifPresent(stop -> {
                stop.beginStage(stage, shareOfTime(laterRows));
                writer.onStoppingStatus(stop.status(), schedule.rounds());
            });
            finishedRounds = runStage(Set.copyOf(stage), laterRows, sequentialStop);
            if (isStopped()) {
                break;
            }
            if (!laterRows.isEmpty()) {
                progress.onSuiteEnd(writer::read);
            }
        }
        scenarioRunner.close();
        final boolean isComplete = !isStopped();
        writer.finish(
                isComplete,
                isComplete ? "" : RunOutcome.stopReason("in round " + (finishedRounds + 1), writer.writeError()));
        return new RunOutcome(!isStopped(), writer.writeError(), failedForkCount);
    }

    /** Returns the fraction of the estimated time that does not belong to some rows. */
    private double shareOfTime(final Set<PlannedRow> laterRows) {
        final Duration later =
                schedule.estimatedDuration(row -> laterRows.contains(row) ? schedule.forkTime(row) : Duration.ZERO);
        return 1
                - (double) later.toMillis()
                        / Math.max(1, schedule.estimatedDuration().toMillis());
    }

    /** Runs all rounds of some rows, and returns the number of the finished ones. */
    private int runStage(
            final Set<PlannedRow> rows,
            final Set<PlannedRow> laterRows,
            final Optional<SequentialStop> sequentialStop) {
        final Predicate<PlannedRow> isNeeded = row -> rows.contains(row)
                && !isAbandoned(row)
                && sequentialStop.map(stop -> stop.needsMoreRounds(row)).orElse(true);
        int rounds = schedule.rounds();
        int finishedRounds = 0;
        while (finishedRounds < rounds && !isStopped() && !rows.stream().allMatch(this::isAbandoned)) {
            recordedTime = recordedTime.plus(runRound(finishedRounds, isNeeded));
            if (isStopped()) {
                break;
            }
            finishedRounds++;
            if (sequentialStop.isPresent()) {
                final SequentialStop stop = sequentialStop.get();
                stop.onRoundEnd(writer, finishedRounds, recordedTime.plus(scenarioRunner.controlTime()), forkTimes);
                rounds = stop.plannedRounds(finishedRounds);
                writer.onStoppingStatus(stop.status(), rounds);
            }
            final Map<PlannedRow, Integer> remaining = new HashMap<>(remainingForks(isNeeded, finishedRounds, rounds));
            remaining.putAll(remainingForks(laterRows::contains, 0, schedule.rounds()));
            progress.onRoundEnd(rounds, remaining);
        }
        return finishedRounds;
    }

    private Map<PlannedRow, Integer> remainingForks(
            final Predicate<PlannedRow> isNeeded, final int finishedRounds, final int rounds) {
        return schedule.rows().stream()
                .filter(isNeeded)
                .collect(Collectors.toMap(row -> row, row -> schedule.forkCount(row, finishedRounds, rounds)));
    }

    private boolean isStopped() {
        return isInterrupted.getAsBoolean() || !writer.writeError().isEmpty();
    }

    private boolean isAbandoned(final PlannedRow row) {
        return consecutiveFailures.getOrDefault(row, 0) >= MAX_CONSECUTIVE_FAILURES;
    }

    /** Returns the time spent on the recorded forks, which excludes the time for which the run was suspended. */
    private Duration runRound(final int round, final Predicate<PlannedRow> isNeeded) {
        scenarioRunner.beginRound(round, isNeeded);
        final int firstIndex = writer.forkCount();
        Duration elapsedTime = Duration.ZERO;
        for (final List<PlannedRow> scenario : schedule.executionOrder(round)) {
            final List<ForkOutcome> outcomes = new ArrayList<>();
            final List<PlannedRow> rows = scenario.stream().filter(isNeeded).toList();
            scenarioRunner.run(rows, writer.forkCount(), round, (row, outcome) -> {
                outcomes.add(outcome);
                final int orderInRound = writer.forkCount() - firstIndex;
                if (isInterrupted.getAsBoolean() && !outcome.isOk()) {
                    writer.add(row, round, orderInRound, outcome.asInterrupted());
                    return;
                }
                writer.add(row, round, orderInRound, outcome);
                recordOutcome(row, outcome);
            });
            if (isStopped()) {
                return elapsedTime;
            }
            final Duration scenarioTime = ForkOutcome.wallClockTime(outcomes);
            rows.forEach(row -> forkTimes.put(row, scenarioTime.dividedBy(rows.size())));
            elapsedTime = elapsedTime.plus(scenarioTime);
            if (!rows.isEmpty()) {
                progress.onScenarioEnd(writer::read);
            }
        }
        writer.onRoundEnd();
        return elapsedTime;
    }

    private void recordOutcome(final PlannedRow row, final ForkOutcome outcome) {
        progress.onForkEnd(row, ForkOutcome.wallClockTime(List.of(outcome)), writer::read);
        if (outcome.isOk()) {
            consecutiveFailures.put(row, 0);
            return;
        }
        failedForkCount++;
        // The failures of one server differ only in their counts.
        final boolean isServerFault = outcome.findings().stream().anyMatch(ForkFinding::reportsFailedRequests);
        if (!isServerFault || failedServers.add(row.name())) {
            progress.onMessage(row + " FAILED: " + outcome.reason());
        }
        if (consecutiveFailures.merge(row, 1, Integer::sum) == MAX_CONSECUTIVE_FAILURES) {
            progress.onMessage("giving up " + row + " after " + MAX_CONSECUTIVE_FAILURES + " consecutive failures"
                    + (outcome.notes().containsKey(Notes.SLICE_GROUP)
                                    && !schedule.controlledRows().contains(row)
                            ? "; --no-slices shows whether SIGSTOP causes them"
                            : ""));
            writer.abandon(row, outcome.reason());
        }
    }
}
