package io.fizeau.bench.engine;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The progress of a sequential run: which rows need more rounds, and when to stop. Not thread-safe. */
public final class SequentialStop {
    /**
     * A growing time limit is at least this multiple of the time up to the first analysis. Twenty benchmarks with 4% of noise per round
     * need about three.
     */
    public static final int LIMIT_FACTOR = 4;

    private final SequentialStoppingRule rule;
    private final boolean growsWithWork;
    private final Function<PlannedRow, String> stageName;
    private Duration timeLimit;
    private StoppingStatus status;
    private Set<RowKey> stageRows = Set.of();
    private double shareOfLimit = 1;
    private StoppingState earlierState = StoppingState.RESOLVED;
    private Set<RowKey> unresolvedRows = Set.of();

    /**
     * Creates the stopping state. Only time spent in forks counts towards the time limit. The first interim analysis
     * takes place even if the limit has been exceeded.
     *
     * @param growsWithWork whether {@link #LIMIT_FACTOR} can raise the limit.
     * @param stageName rows with the same name finish their rounds before those with the next name start.
     */
    public SequentialStop(
            final SequentialStoppingRule rule,
            final Duration timeLimit,
            final boolean growsWithWork,
            final Function<PlannedRow, String> stageName) {
        this.stageName = stageName;
        this.rule = rule;
        this.growsWithWork = growsWithWork;
        this.timeLimit = timeLimit;
        this.status = new StoppingStatus(rule.precision(), timeLimit.toSeconds(), StoppingState.RUNNING);
    }

    /** Returns a time limit that grows with the work, given the time up to the first analysis. */
    public static Duration grownLimit(final Duration limit, final Duration firstRounds) {
        return Collections.max(List.of(limit, firstRounds.multipliedBy(LIMIT_FACTOR)));
    }

    /** Returns the groups of rows that run one after the other. */
    List<List<PlannedRow>> stages(final Schedule schedule) {
        return List.copyOf(schedule.rows().stream()
                .collect(Collectors.groupingBy(stageName, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /**
     * Starts the rounds of a stage.
     *
     * @param share the fraction of the time limit that this stage and the earlier ones may take together.
     */
    void beginStage(final List<PlannedRow> rows, final double share) {
        if (status.state() == StoppingState.TIME_LIMIT || status.state() == StoppingState.MAX_ROUNDS) {
            earlierState = status.state();
        }
        status = status.withState(StoppingState.RUNNING);
        stageRows = rows.stream().map(SequentialStop::key).collect(Collectors.toSet());
        unresolvedRows = stageRows;
        shareOfLimit = share;
    }

    StoppingStatus status() {
        return status;
    }

    /**
     * Returns the total number of rounds at the next interim analysis, or the finished rounds if the run has stopped.
     */
    int plannedRounds(final int finishedRounds) {
        return status.state() == StoppingState.RUNNING ? rule.roundsAtNextLook(finishedRounds) : finishedRounds;
    }

    /**
     * Returns whether a row takes part in the next round. A resolved scenario is resumed if a later interim analysis
     * finds it unresolved again.
     */
    boolean needsMoreRounds(final PlannedRow row) {
        return unresolvedRows.contains(key(row));
    }

    private static RowKey key(final PlannedRow row) {
        return new RowKey(row.benchmark(), row.params());
    }

    /**
     * Analyzes the run if an interim analysis is scheduled after this round, or the time limit is reached.
     *
     * @param forkTimes how long a fork of each row takes.
     */
    void onRoundEnd(
            final RunWriter writer,
            final int finishedRounds,
            final Duration elapsed,
            final Map<PlannedRow, Duration> forkTimes) {

        if (growsWithWork && finishedRounds == rule.roundsAtNextLook(0)) {
            timeLimit = grownLimit(timeLimit, elapsed);
            status = new StoppingStatus(rule.precision(), timeLimit.toSeconds(), status.state());
        }
        final boolean isLook = rule.roundsAtNextLook(finishedRounds - 1) == finishedRounds;
        // The analysis at the time limit replaces all remaining ones, so it does not increase the type I error rate.
        final boolean isLastAnalysis =
                !isLook && finishedRounds >= rule.roundsAtNextLook(0) && isOutOfTime(elapsed, forkTimes);
        if (!isLook && !isLastAnalysis) {
            return;
        }
        final Optional<RunEvaluation> evaluation = writer.read().map(RunEvaluation::interim);
        unresolvedRows = evaluation.map(rule::unresolvedRows).orElse(Set.of()).stream()
                .filter(stageRows::contains)
                .collect(Collectors.toSet());
        if (unresolvedRows.isEmpty()) {
            status = status.withState(
                    evaluation.filter(rule::isTestable).isPresent() ? earlierState : StoppingState.NOTHING_TESTABLE);
        } else if (isLastAnalysis || isOutOfTime(elapsed, forkTimes)) {
            status = status.withState(StoppingState.TIME_LIMIT);
        } else if (rule.roundsAtNextLook(finishedRounds) == 0) {
            status = status.withState(StoppingState.MAX_ROUNDS);
        }
    }

    /** Returns whether another round would end after the time limit. */
    private boolean isOutOfTime(final Duration elapsed, final Map<PlannedRow, Duration> forkTimes) {
        final Duration end = forkTimes.entrySet().stream()
                .filter(row -> needsMoreRounds(row.getKey()))
                .map(Map.Entry::getValue)
                .reduce(elapsed, Duration::plus);
        return end.toMillis() > shareOfLimit * timeLimit.toMillis();
    }
}
