package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.plan.JmhArguments;
import io.fizeau.bench.coordinator.plan.Profile;
import io.fizeau.bench.coordinator.plan.Row;
import io.fizeau.bench.coordinator.plan.RunPlan;
import io.fizeau.bench.coordinator.plan.Variant;
import io.fizeau.bench.coordinator.progress.Progress;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runner.RunRecord.ForkOutcome;
import io.fizeau.core.host.HostFiles;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;
import io.fizeau.results.suite.Plan;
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
public final class Rounds {
    /** A row that failed so often without a success in between is not tried again. */
    private static final int FAILURES_TO_GIVE_UP = 2;

    /** From this many forks on, what they save is more than the making of a class archive takes. */
    private static final int FORKS_WORTH_AN_ARCHIVE = 10;

    private final RunPlan plan;
    private final Profile profile;
    private final JmhArguments jmh;
    private final RunLink link;
    private final Progress progress;
    private final Interruption interruption;
    private final Map<Row, Integer> failuresInARow = new HashMap<>();
    private final Map<String, ForkRunner> runners = new HashMap<>();

    /**
     * Creates a run.
     *
     * @param plan what to run.
     * @param profile how long each fork takes.
     * @param jmh what the user has for JMH.
     * @param link what the forks send through; stays the caller's.
     * @param progress is told how far it is.
     * @param interruption says when to stop early.
     */
    public Rounds(
            final RunPlan plan,
            final Profile profile,
            final JmhArguments jmh,
            final RunLink link,
            final Progress progress,
            final Interruption interruption) {
        this.plan = plan;
        this.profile = profile;
        this.jmh = jmh;
        this.link = link;
        this.progress = progress;
        this.interruption = interruption;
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
            final RunFacts facts,
            final Map<String, ForkLaunch> launches,
            final Optional<SequentialStop> sequential,
            final BiConsumer<Row, RunResult> onResult) {
        final RunRecord record = new RunRecord(folder, plan, facts);
        int plannedForks = plan.forkCount();
        try {
            launches.forEach((name, launch) -> runners.put(name, new ForkRunner(profile, jmh, folder, link, launch)));
            archiveClasses();
            final ScenarioRunner scenarios = new ScenarioRunner(
                    plan,
                    runners,
                    new HostMemory(HostFiles.ofThisHost())::availableBytes,
                    progress,
                    () -> isStopped(record));
            final Predicate<Row> isNeeded = row ->
                    !isGivenUp(row) && sequential.map(stop -> stop.needs(row)).orElse(true);
            int rounds = plan.rounds();
            sequential.ifPresent(stop -> record.onStopping(stop.state(), plan.rounds()));
            for (int round = 0; round < rounds && !isStopped(record) && !isEachGivenUp(); round++) {
                final Duration time = runRound(scenarios, record, round, isNeeded, onResult);
                if (sequential.isPresent() && !isStopped(record)) {
                    final SequentialStop stop = sequential.get();
                    final List<String> estimates = stop.onRoundEnd(folder.path(), round + 1, time);
                    rounds = stop.plannedRounds(round + 1);
                    record.onStopping(stop.state(), rounds);
                    plannedForks = record.forkCount()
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
        final boolean isComplete = !isStopped(record);
        if (isComplete) {
            progress.onStep("probing the machine again");
            facts.probes().runAfter();
        }
        final String forks = record.forkCount() + " of " + plannedForks + " forks";
        record.finish(isComplete, isComplete ? "" : RunRecord.stopped(forks, record.unwritable()));
        return new RunOutcome(!isStopped(record), record.unwritable(), record.failedCount());
    }

    /** Variants get no archive: not every build, JDK and collector supports one, and all must start alike. */
    private void archiveClasses() {
        final ForkRunner runner = runners.get(Variant.DEFAULT.name());
        if (runner == null || plan.forkCount() < FORKS_WORTH_AN_ARCHIVE) {
            return;
        }
        plan.rows().stream()
                .filter(row -> Suites.of(row.benchmark())
                        .filter(suite -> suite.plan().has(Plan.Trait.NOISE_FLOOR))
                        .isPresent())
                // The first row is the noise floor, which loads no server classes.
                .reduce((first, second) -> second)
                .ifPresent(row -> {
                    progress.onStep("creating a class data archive, so that forks start faster");
                    runner.archiveClasses(row);
                });
    }

    private boolean isStopped(final RunRecord record) {
        return interruption.isRequested() || !record.unwritable().isEmpty();
    }

    private boolean isEachGivenUp() {
        return plan.rows().stream().allMatch(this::isGivenUp);
    }

    private boolean isGivenUp(final Row row) {
        return failuresInARow.getOrDefault(row, 0) >= FAILURES_TO_GIVE_UP;
    }

    /** Returns the time spent on the forks that were kept, which excludes the time for which the run was suspended. */
    private Duration runRound(
            final ScenarioRunner scenarios,
            final RunRecord record,
            final int round,
            final Predicate<Row> isNeeded,
            final BiConsumer<Row, RunResult> onResult) {
        final int firstIndex = record.forkCount();
        Duration time = Duration.ZERO;
        for (final List<Row> scenario : plan.order(round)) {
            final List<ForkOutcome> kept = new ArrayList<>();
            scenarios.run(scenario.stream().filter(isNeeded).toList(), record.forkCount(), round, (row, outcome) -> {
                kept.add(outcome);
                final int place = record.forkCount() - firstIndex;
                if (interruption.isRequested() && !outcome.isOk()) {
                    record.add(row, round, place, outcome.interrupted());
                    return;
                }
                record.add(row, round, place, outcome);
                report(row, outcome, record);
                if (outcome.result() != null) {
                    onResult.accept(row, outcome.result());
                }
            });
            if (isStopped(record)) {
                return time;
            }
            time = time.plus(timeCovered(kept));
        }
        record.onRoundEnd();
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
    private void reportValue(final Row row, final RunResult result) {
        final Map<String, Result<?>> secondary = new HashMap<>();
        result.getSecondaryResults().forEach(secondary::put);
        final Metric primary =
                Suites.plannedAs(row.benchmark()).primaryMetrics().get(0);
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

    private void report(final Row fork, final ForkOutcome outcome, final RunRecord record) {
        final RunResult result = outcome.result();
        if (result != null) {
            failuresInARow.put(fork, 0);
            reportValue(fork, result);
            return;
        }
        progress.onFailure(fork, outcome.reason());
        if (failuresInARow.merge(fork, 1, Integer::sum) == FAILURES_TO_GIVE_UP) {
            progress.onNote("giving up " + fork + " after " + FAILURES_TO_GIVE_UP + " failures in a row");
            record.giveUp(fork, outcome.reason());
        }
    }

    /**
     * How a run went.
     *
     * @param isComplete false if it was stopped before its end.
     * @param unwritable why nothing more could be kept, if that stopped it; else empty.
     * @param failedForks how many forks failed.
     */
    public record RunOutcome(boolean isComplete, String unwritable, long failedForks) {
        /**
         * What a person is told beside the run folder.
         *
         * @return why the run is not complete; empty if it is.
         */
        public String notice() {
            if (isComplete) {
                return "";
            }
            return "INCOMPLETE: "
                    + (unwritable.isEmpty() ? "interrupted. " : unwritable + ". Earlier results are kept. ");
        }
    }
}
