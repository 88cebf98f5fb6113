package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.bench.coordinator.plan.PlannedVariant;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.progress.ProgressListener;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.SuiteTrait;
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
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * Runs a plan, round by round. A failure affects only its own fork, and each result is written as soon as its fork or slice group has ended.
 * Not thread-safe.
 */
public final class RoundRunner {
    /** A row is abandoned after this many consecutive failures. */
    private static final int MAX_CONSECUTIVE_FAILURES = 2;

    /** From this many forks on, a CDS archive saves more time than it takes to create. */
    private static final int MIN_FORKS_FOR_CDS = 10;

    private final RunPlan plan;
    private final Profile profile;
    private final JmhArguments jmh;
    private final RunLink link;
    private final ProgressListener progress;
    private final GracefulShutdown shutdown;
    private final Map<PlannedRow, Integer> consecutiveFailures = new HashMap<>();
    private final Map<String, ForkRunner> runners = new HashMap<>();

    /**
     * Creates a runner.
     *
     * @param profile supplies the iteration times that the JMH arguments do not set.
     * @param link the link that the forks use; the caller keeps ownership.
     * @param shutdown signals when to stop early.
     */
    public RoundRunner(
            final RunPlan plan,
            final Profile profile,
            final JmhArguments jmh,
            final RunLink link,
            final ProgressListener progress,
            final GracefulShutdown shutdown) {
        this.plan = plan;
        this.profile = profile;
        this.jmh = jmh;
        this.link = link;
        this.progress = progress;
        this.shutdown = shutdown;
    }

    /**
     * Runs all rounds, or until an interruption or a write error.
     *
     * @param launches maps the name of each variant to the way its forks start.
     * @param sequential decides on the rounds beyond those of the plan; empty to run exactly those.
     * @param onResult receives each successful fork's complete result, on the calling thread.
     */
    public RunOutcome run(
            final RunFolder folder,
            final RunMetadata metadata,
            final Map<String, ForkLaunch> launches,
            final Optional<SequentialStop> sequential,
            final BiConsumer<PlannedRow, RunResult> onResult) {
        final RunRecorder recorder = new RunRecorder(folder, plan, metadata);
        int plannedForks = plan.forkCount();
        try {
            launches.forEach((name, launch) -> runners.put(name, new ForkRunner(profile, jmh, folder, link, launch)));
            archiveClasses();
            final ScenarioRunner scenarios = new ScenarioRunner(
                    plan,
                    runners,
                    new HostMemory(HostFiles.ofThisHost())::availableBytes,
                    progress,
                    () -> isStopped(recorder));
            final Predicate<PlannedRow> isNeeded = row ->
                    !isAbandoned(row) && sequential.map(stop -> stop.needs(row)).orElse(true);
            int rounds = plan.rounds();
            sequential.ifPresent(stop -> recorder.onStopping(stop.state(), plan.rounds()));
            for (int round = 0; round < rounds && !isStopped(recorder) && !areAllAbandoned(); round++) {
                final Duration time = runRound(scenarios, recorder, round, isNeeded, onResult);
                if (sequential.isPresent() && !isStopped(recorder)) {
                    final SequentialStop stop = sequential.get();
                    final List<String> estimates = stop.onRoundEnd(folder.path(), round + 1, time);
                    rounds = stop.plannedRounds(round + 1);
                    recorder.onStopping(stop.state(), rounds);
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
        if (isComplete) {
            progress.onStep("probing the machine again");
            metadata.probes().runAfter();
        }
        final String forks = recorder.forkCount() + " of " + plannedForks + " forks";
        recorder.finish(isComplete, isComplete ? "" : RunRecorder.stopReason(forks, recorder.writeError()));
        return new RunOutcome(!isStopped(recorder), recorder.writeError(), recorder.failedCount());
    }

    /** Variants get no archive: not every build, JDK and collector supports one, and all must start alike. */
    private void archiveClasses() {
        final ForkRunner runner = runners.get(PlannedVariant.DEFAULT.name());
        if (runner == null || plan.forkCount() < MIN_FORKS_FOR_CDS) {
            return;
        }
        plan.rows().stream()
                .filter(row -> Suites.of(row.benchmark())
                        .filter(suite -> suite.plan().has(SuiteTrait.NOISE_FLOOR))
                        .isPresent())
                // The first row is the noise floor, which loads no server classes.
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
            final ScenarioRunner scenarios,
            final RunRecorder recorder,
            final int round,
            final Predicate<PlannedRow> isNeeded,
            final BiConsumer<PlannedRow, RunResult> onResult) {
        final int firstIndex = recorder.forkCount();
        Duration time = Duration.ZERO;
        for (final List<PlannedRow> scenario : plan.order(round)) {
            final List<ForkOutcome> outcomes = new ArrayList<>();
            scenarios.run(scenario.stream().filter(isNeeded).toList(), recorder.forkCount(), round, (row, outcome) -> {
                outcomes.add(outcome);
                final int orderInRound = recorder.forkCount() - firstIndex;
                if (shutdown.isRequested() && !outcome.isOk()) {
                    recorder.add(row, round, orderInRound, outcome.interrupted());
                    return;
                }
                recorder.add(row, round, orderInRound, outcome);
                report(row, outcome, recorder);
                if (outcome.result() != null) {
                    onResult.accept(row, outcome.result());
                }
            });
            if (isStopped(recorder)) {
                return time;
            }
            time = time.plus(timeCovered(outcomes));
        }
        recorder.onRoundEnd();
        progress.onRound(round);
        return time;
    }

    /** Returns the time in which at least one of the forks was alive. They must be in the order of their starts. */
    private static Duration timeCovered(final List<ForkOutcome> forks) {
        Duration time = Duration.ZERO;
        Instant until = Instant.MIN;
        for (final ForkOutcome fork : forks) {
            final Instant from = Collections.max(List.of(until, fork.startedAt()));
            until = Collections.max(List.of(from, fork.endedAt()));
            time = time.plus(Duration.between(from, until));
        }
        return time;
    }

    /** Reports the fork's median latency if it has one, else the suite's first primary metric, else JMH's score. */
    private void reportValue(final PlannedRow row, final RunResult result) {
        final Map<String, Result<?>> secondary = new HashMap<>();
        result.getSecondaryResults().forEach(secondary::put);
        final Metric primary =
                Suites.forPlanning(row.benchmark()).primaryMetrics().get(0);
        final Result<?> declared = secondary.get(primary.id());
        final Result<?> median = secondary.getOrDefault("response:p50", secondary.get("service:p50"));
        final Result<?> score = result.getPrimaryResult();
        if (declared != null) {
            progress.onResult(row, primary.label(), declared.getScore(), declared.getScoreUnit());
        } else if (median != null && !primary.equals(Metrics.THROUGHPUT)) {
            progress.onResult(row, "p50", median.getScore(), median.getScoreUnit());
        } else {
            final String label = primary.equals(Metrics.THROUGHPUT) ? primary.label() : "score";
            progress.onResult(row, label, score.getScore(), score.getScoreUnit());
        }
    }

    private void report(final PlannedRow fork, final ForkOutcome outcome, final RunRecorder recorder) {
        final RunResult result = outcome.result();
        if (result != null) {
            consecutiveFailures.put(fork, 0);
            reportValue(fork, result);
            return;
        }
        progress.onFailure(fork, outcome.reason());
        if (consecutiveFailures.merge(fork, 1, Integer::sum) == MAX_CONSECUTIVE_FAILURES) {
            progress.onNote("giving up " + fork + " after " + MAX_CONSECUTIVE_FAILURES + " failures in a row");
            recorder.abandon(fork, outcome.reason());
        }
    }
}
