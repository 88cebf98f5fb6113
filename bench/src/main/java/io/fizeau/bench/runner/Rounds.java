package io.fizeau.bench.runner;

import io.fizeau.bench.plan.JmhArguments;
import io.fizeau.bench.plan.Profile;
import io.fizeau.bench.plan.Row;
import io.fizeau.bench.plan.RunPlan;
import io.fizeau.bench.plan.RunPlan.PlannedFork;
import io.fizeau.bench.plan.RunPlan.Side;
import io.fizeau.bench.progress.Progress;
import io.fizeau.bench.runfolder.RunFolder;
import io.fizeau.bench.runner.ForkJvm.ForkBuild;
import io.fizeau.bench.runner.RunFacts.Probes;
import io.fizeau.bench.runner.RunRecord.ForkOutcome;
import io.fizeau.results.suite.Suites;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;

/**
 * Runs a plan, round by round. What fails costs its own fork and nothing else; what was measured is on disk before the next fork
 * starts. Used by one thread.
 */
public final class Rounds {
    /** A row that failed so often without a success in between is not tried again. */
    private static final int FAILURES_TO_GIVE_UP = 2;

    /** From this many forks on, what they save is more than the making of a class archive takes. */
    private static final int FORKS_WORTH_AN_ARCHIVE = 10;

    private static final double MEDIAN = 50.0;

    private final RunPlan plan;
    private final Profile profile;
    private final JmhArguments jmh;
    private final RunLink link;
    private final Progress progress;
    private final Interruption interruption;
    private final Map<PlannedFork, Integer> failuresInARow = new HashMap<>();
    private int started; // by runRound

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
     * Runs it to its end, or until it is interrupted.
     *
     * @param sides one for each of the plan's.
     * @return how it went.
     */
    public RunOutcome run(final List<RunSide> sides) {
        return run(sides, (row, result) -> {});
    }

    /**
     * As {@link #run(List)}, and hands on what each fork gave, with all that its files keep only a part of.
     *
     * @param sides one for each of the plan's.
     * @param onResult is given each row and result of a fork that went well, on the calling thread.
     * @return how it went.
     */
    public RunOutcome run(final List<RunSide> sides, final BiConsumer<Row, RunResult> onResult) {
        final Map<Side, Lane> lanes = new EnumMap<>(Side.class);
        try {
            for (final RunSide side : sides) {
                lanes.put(
                        side.side(),
                        new Lane(
                                new RunRecord(side.folder(), plan, side.facts()),
                                new ForkRunner(profile, jmh, side.folder(), link, side.build())));
            }
            archiveClasses(lanes);
            for (int round = 0; round < plan.rounds() && !isStopped(lanes) && !isEachGivenUp(); round++) {
                runRound(lanes, round, onResult);
            }
        } finally {
            lanes.values().forEach(lane -> lane.runner.close());
        }
        final String unwritable = unwritable(lanes);
        final boolean isComplete = !isStopped(lanes);
        if (isComplete) {
            progress.onStep("measuring the machine once more");
            sides.stream().map(side -> side.facts().probes()).distinct().forEach(Probes::runAfter);
        }
        final String ofPlanned = " of " + plan.forkCount() / sides.size() + " forks";
        lanes.values()
                .forEach(lane -> lane.record.finish(
                        isComplete,
                        isComplete ? "" : RunRecord.stopped(lane.record.forkCount() + ofPlanned, unwritable)));
        return new RunOutcome(
                !isStopped(lanes),
                unwritable(lanes),
                lanes.values().stream()
                        .mapToLong(lane -> lane.record.failedCount())
                        .sum());
    }

    /** Not of two builds: an older one has a server that does not start from an archive, and what is compared starts alike. */
    private void archiveClasses(final Map<Side, Lane> lanes) {
        final Lane alone = lanes.get(Side.ALONE);
        if (alone == null || plan.forkCount() < FORKS_WORTH_AN_ARCHIVE || link != RunLink.NONE) {
            return;
        }
        plan.rows().stream()
                .filter(row -> Suites.ROUND_TRIP.holds(row.benchmark()))
                // The last one, because the floor of the harness comes first and has no server.
                .reduce((first, second) -> second)
                .ifPresent(row -> {
                    progress.onStep("starting one fork that is not measured, so that the others start faster");
                    alone.runner.archiveClasses(row);
                });
    }

    private boolean isStopped(final Map<Side, Lane> lanes) {
        return interruption.isRequested() || !unwritable(lanes).isEmpty();
    }

    private static String unwritable(final Map<Side, Lane> lanes) {
        return lanes.values().stream()
                .map(lane -> lane.record.unwritable())
                .filter(reason -> !reason.isEmpty())
                .findFirst()
                .orElse("");
    }

    private boolean isEachGivenUp() {
        return plan.distinctForks().stream().allMatch(this::isGivenUp);
    }

    private boolean isGivenUp(final PlannedFork fork) {
        return failuresInARow.getOrDefault(fork, 0) >= FAILURES_TO_GIVE_UP;
    }

    private void runRound(final Map<Side, Lane> lanes, final int round, final BiConsumer<Row, RunResult> onResult) {
        final List<PlannedFork> order = plan.order(round);
        for (int place = 0; place < order.size(); place++) {
            if (isStopped(lanes)) {
                return;
            }
            final PlannedFork fork = order.get(place);
            if (isGivenUp(fork)) {
                continue;
            }
            final Lane lane = Objects.requireNonNull(lanes.get(fork.side()), "no such side");
            progress.onFork(started++, round, fork);
            final ForkOutcome outcome = lane.runner.run(fork.row(), lane.record.forkCount(), round);
            if (interruption.isRequested() && !outcome.isOk()) {
                lane.record.add(fork.row(), round, place, outcome.interrupted());
                return;
            }
            lane.record.add(fork.row(), round, place, outcome);
            report(fork, outcome, lane.record);
            if (outcome.result() != null) {
                onResult.accept(fork.row(), outcome.result());
            }
        }
        lanes.values().forEach(lane -> lane.record.onRoundEnd());
        progress.onRound(round);
    }

    /** Returns the raw median latency of an open loop. */
    private static Optional<Result<?>> response(final RunResult result) {
        return Optional.ofNullable(result.getSecondaryResults().get("response:p50"));
    }

    private void report(final PlannedFork fork, final ForkOutcome outcome, final RunRecord record) {
        final RunResult result = outcome.result();
        if (result != null) {
            failuresInARow.put(fork, 0);
            final Result<?> primary = result.getPrimaryResult();
            final boolean isSampled = result.getParams().getMode() == Mode.SampleTime;
            // The rate of an open loop is known beforehand.
            response(result)
                    .ifPresentOrElse(
                            response -> progress.onResult(fork, response.getScore(), "ns/op"),
                            () -> progress.onResult(
                                    fork,
                                    isSampled ? primary.getStatistics().getPercentile(MEDIAN) : primary.getScore(),
                                    primary.getScoreUnit()));
            return;
        }
        progress.onFailure(fork, outcome.reason());
        if (failuresInARow.merge(fork, 1, Integer::sum) == FAILURES_TO_GIVE_UP) {
            progress.onNote("giving up " + fork + " after " + FAILURES_TO_GIVE_UP + " failures in a row");
            record.giveUp(fork.row(), outcome.reason());
        }
    }

    /**
     * What a side needs while it runs.
     *
     * @param record keeps its forks.
     * @param runner starts them.
     */
    private record Lane(RunRecord record, ForkRunner runner) {}

    /**
     * One side of a run, with a run folder of its own.
     *
     * @param side which one.
     * @param folder where its forks are kept; the manifest in it is true at any time.
     * @param facts what its manifest says beside the forks.
     * @param build whose classes its forks have.
     */
    public record RunSide(Side side, RunFolder folder, RunFacts facts, ForkBuild build) {
        /**
         * The only side of a run.
         *
         * @param folder where everything is kept.
         * @param facts what the manifest says beside the forks.
         * @return a side of this build.
         */
        public static RunSide alone(final RunFolder folder, final RunFacts facts) {
            return new RunSide(Side.ALONE, folder, facts, ForkBuild.ours());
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
                    + (unwritable.isEmpty()
                            ? "interrupted. "
                            : unwritable + ". What was measured until then is kept. ");
        }
    }
}
