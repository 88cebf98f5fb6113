package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.ProgressListener;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.RunResults;
import io.fizeau.results.metric.MetricValue;
import io.fizeau.results.run.Slices;
import io.fizeau.results.suite.Suites;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.openjdk.jmh.results.RunResult;

/**
 * Runs a plan, round by round. A failure affects only its own fork, and each result is written as soon as its fork or slice group has ended.
 * Not thread-safe.
 */
public final class RoundRunner {
    /** A row is abandoned after this many consecutive failures. */
    private static final int MAX_CONSECUTIVE_FAILURES = 2;

    /** The minimum number of forks for which a CDS archive saves more time than it takes to create. */
    private static final int MIN_FORKS_FOR_CDS = 10;

    private final RunPlan plan;
    private final RunLink link;
    private final ProgressListener progress;
    private final GracefulShutdown shutdown;
    private final Map<PlannedRow, Integer> consecutiveFailures = new HashMap<>();
    private final Map<String, ForkRunner> runners = new HashMap<>();

    /**
     * Creates a runner.
     *
     * @param link the link that the forks use; the caller keeps ownership.
     * @param shutdown signals when to stop early.
     */
    public RoundRunner(
            final RunPlan plan, final RunLink link, final ProgressListener progress, final GracefulShutdown shutdown) {
        this.plan = plan;
        this.link = link;
        this.progress = progress;
        this.shutdown = shutdown;
    }

    /**
     * Runs all rounds. Stops early if the run is interrupted or a file cannot be written.
     *
     * @param launches the launch configuration of each variant, by variant name.
     * @param stoppingRule the stopping rule that may add rounds to the plan; empty to run exactly the planned rounds.
     * @param onResult receives each successful fork's complete result, on the calling thread.
     */
    public RunOutcome run(
            final RunFolder folder,
            final RunMetadata metadata,
            final Map<String, ForkLaunch> launches,
            final Optional<SequentialStop> stoppingRule,
            final BiConsumer<PlannedRow, RunResult> onResult) {
        final RunRecorder recorder = new RunRecorder(folder, plan, metadata);
        int plannedForks = plan.forkCount();
        try {
            launches.forEach((name, launch) -> runners.put(name, new ForkRunner(plan::jmh, folder, link, launch)));
            archiveClasses();
            final ScenarioRunner scenarioRunner = new ScenarioRunner(
                    plan,
                    folder,
                    runners,
                    new HostMemory(HostFiles.ofThisHost())::availableBytes,
                    progress,
                    () -> isStopped(recorder));
            final Predicate<PlannedRow> isNeeded = row -> !isAbandoned(row)
                    && stoppingRule.map(rule -> rule.needsMoreRounds(row)).orElse(true);
            int rounds = plan.rounds();
            stoppingRule.ifPresent(rule -> recorder.onStoppingStatus(rule.status(), plan.rounds()));
            for (int round = 0; round < rounds && !isStopped(recorder) && !areAllAbandoned(); round++) {
                final Duration elapsedTime = runRound(scenarioRunner, recorder, round, isNeeded, onResult);
                if (stoppingRule.isPresent() && !isStopped(recorder)) {
                    final SequentialStop rule = stoppingRule.get();
                    final List<String> estimates = rule.onRoundEnd(folder.path(), round + 1, elapsedTime);
                    rounds = rule.plannedRounds(round + 1);
                    recorder.onStoppingStatus(rule.status(), rounds);
                    plannedForks = recorder.forkCount()
                            + (rounds - round - 1)
                                    * (int) plan.rows().stream()
                                            .filter(isNeeded)
                                            .count();
                    progress.onEstimates(estimates, rounds, plannedForks);
                }
            }
        } finally {
            runners.values().forEach(ForkRunner::close);
        }
        final boolean isComplete = !isStopped(recorder);
        final String forkCountText = recorder.forkCount() + " of " + plannedForks + " forks";
        recorder.finish(isComplete, isComplete ? "" : RunRecorder.stopReason(forkCountText, recorder.writeError()));
        return new RunOutcome(!isStopped(recorder), recorder.writeError(), recorder.failedCount());
    }

    /**
     * Creates a CDS archive if the run has no variants. Not every build, JDK and garbage collector supports an archive,
     * and all variants must start under the same conditions.
     */
    private void archiveClasses() {
        final ForkRunner runner = runners.get(PlannedVariant.DEFAULT.name());
        if (runner == null || plan.forkCount() < MIN_FORKS_FOR_CDS) {
            return;
        }
        plan.rows().stream()
                .filter(row -> Suites.of(row.benchmark())
                        .filter(List.of(Suites.ROUND_TRIP, Suites.OPEN_LOOP)::contains)
                        .isPresent())
                // The last row is selected because an in-process transport, which loads no server classes, is usually
                // first.
                .reduce((first, second) -> second)
                .ifPresent(row -> {
                    progress.onStep("creating a class data archive, so that forks start faster");
                    runner.archiveClasses(row);
                });
    }

    private boolean isStopped(final RunRecorder recorder) {
        return shutdown.isRequested() || !recorder.writeError().isEmpty();
    }

    private boolean areAllAbandoned() {
        return plan.rows().stream().allMatch(this::isAbandoned);
    }

    private boolean isAbandoned(final PlannedRow row) {
        return consecutiveFailures.getOrDefault(row, 0) >= MAX_CONSECUTIVE_FAILURES;
    }

    /** Returns the time spent on the recorded forks, which excludes the time for which the run was suspended. */
    private Duration runRound(
            final ScenarioRunner scenarioRunner,
            final RunRecorder recorder,
            final int round,
            final Predicate<PlannedRow> isNeeded,
            final BiConsumer<PlannedRow, RunResult> onResult) {
        final int firstIndex = recorder.forkCount();
        Duration elapsedTime = Duration.ZERO;
        for (final List<PlannedRow> scenario : plan.executionOrder(round)) {
            final List<ForkOutcome> outcomes = new ArrayList<>();
            scenarioRunner.run(
                    scenario.stream().filter(isNeeded).toList(), recorder.forkCount(), round, (row, outcome) -> {
                        outcomes.add(outcome);
                        final int orderInRound = recorder.forkCount() - firstIndex;
                        if (shutdown.isRequested() && !outcome.isOk()) {
                            recorder.add(row, round, orderInRound, outcome.asInterrupted());
                            return;
                        }
                        recorder.add(row, round, orderInRound, outcome);
                        report(row, outcome, recorder);
                        if (outcome.result() != null) {
                            onResult.accept(row, outcome.result());
                        }
                    });
            if (isStopped(recorder)) {
                return elapsedTime;
            }
            elapsedTime = elapsedTime.plus(wallClockTime(outcomes));
        }
        recorder.onRoundEnd();
        progress.onRoundEnd(round);
        return elapsedTime;
    }

    /** Returns the time during which at least one of the forks was running. The forks must be sorted by start time. */
    private static Duration wallClockTime(final List<ForkOutcome> forks) {
        Duration elapsedTime = Duration.ZERO;
        Instant coveredEnd = Instant.MIN;
        for (final ForkOutcome fork : forks) {
            final Instant coveredStart = Collections.max(List.of(coveredEnd, fork.startedAt()));
            coveredEnd = Collections.max(List.of(coveredStart, fork.endedAt()));
            elapsedTime = elapsedTime.plus(Duration.between(coveredStart, coveredEnd));
        }
        return elapsedTime;
    }

    /** Reads the fork back from the run folder, so that the progress and the tables show the same value. */
    private static MetricValue lastValue(final PlannedRow row, final RunRecorder recorder) {
        final MetricValue noValue = MetricValue.of(
                Suites.forPlanning(row.benchmark()).primaryMetrics().get(0));
        return recorder.writeError().isEmpty()
                ? RunResults.lastForkValue(recorder.path()).orElse(noValue)
                : noValue;
    }

    private void report(final PlannedRow row, final ForkOutcome outcome, final RunRecorder recorder) {
        if (outcome.isOk()) {
            consecutiveFailures.put(row, 0);
            progress.onResult(row, lastValue(row, recorder));
            return;
        }
        progress.onFailure(row, outcome.reason());
        if (consecutiveFailures.merge(row, 1, Integer::sum) == MAX_CONSECUTIVE_FAILURES) {
            progress.onMessage("giving up " + row + " after " + MAX_CONSECUTIVE_FAILURES + " consecutive failures"
                    + (outcome.notes().containsKey(Slices.GROUP_NOTE)
                            ? "; --no-slices shows whether SIGSTOP causes them"
                            : ""));
            recorder.abandon(row, outcome.reason());
        }
    }
}
