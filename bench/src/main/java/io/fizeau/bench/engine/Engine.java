package io.fizeau.bench.engine;

import io.fizeau.core.host.HostFiles;
import io.fizeau.core.host.HostMemory;
import io.fizeau.results.run.ForkFinding;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.Run;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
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
    private final UnslicedForks unslicedForks = new UnslicedForks(this::isStopped);
    private final List<ScenarioRunner> runners = new ArrayList<>();
    private final Map<PlannedRow, ScenarioRunner> runnerByRow = new HashMap<>();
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
        final Function<PlannedRow, ForkLauncher> launcher = row -> Objects.requireNonNull(launchers.get(row.variant()));
        final ScenarioRunner.Context context = new ScenarioRunner.Context(
                schedule,
                writer,
                launcher,
                new GroupStarter(launcher, availableBytes),
                unslicedForks,
                progress,
                this::isStopped);
        for (final PlannedScenario scenario : schedule.scenarios()) {
            final ScenarioRunner runner = new ScenarioRunner(scenario, context);
            runners.add(runner);
            scenario.rows().forEach(row -> runnerByRow.put(row, runner));
        }
    }

    /**
     * Runs all rounds. Stops early if the run is interrupted or a file cannot be written. The run remains incomplete, because another
     * schedule may follow.
     *
     * @param sequentialStop adds rounds for the scenarios that have no verdict yet; empty to run exactly the scheduled rounds.
     */
    public RunOutcome run(final Optional<SequentialStop> sequentialStop) {
        return run(sequentialStop, _ -> Set.of());
    }

    /**
     * Runs like the other method.
     *
     * @param furtherRows returns the rows that need one more round after fixed rounds, given the run so far.
     */
    public RunOutcome run(final Optional<SequentialStop> sequentialStop, final Function<Run, Set<RowKey>> furtherRows) {
        writer.onScenarios(schedule.scenarios());
        final Set<PlannedRow> laterRows = new HashSet<>(schedule.rows());
        for (final List<PlannedRow> stage : schedule.stages()) {
            stage.forEach(laterRows::remove);
            sequentialStop.ifPresent(stop -> {
                stop.beginStage(stage, shareOfTime(laterRows));
                writer.onStoppingStatus(stop.status(), schedule.rounds());
            });
            runStage(Set.copyOf(stage), laterRows, sequentialStop, furtherRows);
            if (isStopped()) {
                break;
            }
            if (!laterRows.isEmpty()) {
                progress.onSuiteEnd(writer::read);
            }
        }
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

    /** Runs all rounds of some rows. */
    private void runStage(
            final Set<PlannedRow> rows,
            final Set<PlannedRow> laterRows,
            final Optional<SequentialStop> sequentialStop,
            final Function<Run, Set<RowKey>> furtherRows) {
        final Set<RowKey> prolonged = new HashSet<>();
        final IntFunction<Predicate<PlannedRow>> isNeeded = round -> row -> rows.contains(row)
                && !isAbandoned(row)
                && sequentialStop
                        .map(stop -> stop.needsMoreRounds(row, round))
                        .orElse(round < schedule.rounds() || prolonged.contains(row.key()));
        int rounds = schedule.rounds();
        int finishedRounds = 0;
        while (finishedRounds < rounds && !isStopped() && !rows.stream().allMatch(this::isAbandoned)) {
            recordedTime = recordedTime.plus(runRound(finishedRounds, isNeeded.apply(finishedRounds)));
            if (isStopped()) {
                break;
            }
            finishedRounds++;
            if (sequentialStop.isPresent()) {
                final SequentialStop stop = sequentialStop.get();
                final Duration elapsed =
                        runners.stream().map(ScenarioRunner::unrecordedTime).reduce(recordedTime, Duration::plus);
                stop.onRoundEnd(writer, finishedRounds, elapsed, forkTimes);
                rounds = stop.plannedRounds(finishedRounds);
                writer.onStoppingStatus(stop.status(), rounds);
            } else if (finishedRounds == rounds) {
                prolonged.clear();
                writer.read().map(furtherRows).ifPresent(prolonged::addAll);
                rounds += rows.stream().anyMatch(isNeeded.apply(finishedRounds)) ? 1 : 0;
            }
            final Map<PlannedRow, Integer> remaining =
                    new HashMap<>(remainingForks(isNeeded.apply(finishedRounds), finishedRounds, rounds));
            remaining.putAll(remainingForks(laterRows::contains, 0, schedule.rounds()));
            progress.onRoundEnd(rounds, remaining);
        }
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
        final List<List<PlannedRow>> scenarios = schedule.executionOrder(round).stream()
                .map(rows -> rows.stream().filter(isNeeded).toList())
                .filter(rows -> !rows.isEmpty())
                .toList();
        unslicedForks.beginRound(scenarios.stream().flatMap(List::stream).toList());
        final int firstIndex = writer.forkCount();
        Duration elapsedTime = Duration.ZERO;
        for (final List<PlannedRow> rows : scenarios) {
            final List<ForkOutcome> outcomes = new ArrayList<>();
            final ScenarioRunner runner = Objects.requireNonNull(runnerByRow.get(rows.getFirst()));
            runner.run(rows, round, this::isAbandoned, (row, forkRound, outcome) -> {
                outcomes.add(outcome);
                final int orderInRound = writer.forkCount() - firstIndex;
                if (isInterrupted.getAsBoolean() && !outcome.isOk()) {
                    writer.add(row, forkRound, orderInRound, outcome.asInterrupted());
                    return;
                }
                writer.add(row, forkRound, orderInRound, outcome);
                recordOutcome(row, outcome);
            });
            if (isStopped()) {
                return elapsedTime;
            }
            final Duration scenarioTime = ForkOutcome.wallClockTime(outcomes);
            rows.forEach(row -> forkTimes.put(row, scenarioTime.dividedBy(Math.max(1, outcomes.size()))));
            elapsedTime = elapsedTime.plus(scenarioTime);
            progress.onScenarioEnd(writer::read);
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
