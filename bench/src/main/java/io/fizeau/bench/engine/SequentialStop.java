package io.fizeau.bench.engine;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
    private Duration timeLimit;
    private StoppingStatus status;
    private List<PlannedRow> stageRows = List.of();
    private int minRounds; // of the row that needs the most
    private double shareOfLimit = 1;
    private StoppingState earlierState = StoppingState.RESOLVED;
    private Set<PlannedRow> unresolvedRows = Set.of();

    /**
     * Creates the stopping state. Only time spent in forks counts towards the time limit. The first interim analysis
     * takes place even if the limit has been exceeded.
     *
     * @param growsWithWork whether {@link #LIMIT_FACTOR} can raise the limit.
     */
    public SequentialStop(final SequentialStoppingRule rule, final Duration timeLimit, final boolean growsWithWork) {
        this.rule = rule;
        this.growsWithWork = growsWithWork;
        this.timeLimit = timeLimit;
        this.status = new StoppingStatus(rule.precision(), timeLimit.toSeconds(), StoppingState.RUNNING);
    }

    /** Returns a time limit that grows with the work, given the time up to the first analysis. */
    public static Duration grownLimit(final Duration limit, final Duration firstRounds) {
        return Collections.max(List.of(limit, firstRounds.multipliedBy(LIMIT_FACTOR)));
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
        stageRows = rows;
        minRounds = rows.stream().mapToInt(PlannedRow::rounds).max().orElse(0);
        unresolvedRows = Set.copyOf(rows);
        shareOfLimit = share;
    }

    StoppingStatus status() {
        return status;
    }

    /**
     * Returns the total number of rounds at the next interim analysis, or the finished rounds if the run has stopped.
     */
    int plannedRounds(final int finishedRounds) {
        if (finishedRounds < minRounds) {
            return minRounds;
        }
        return status.state() == StoppingState.RUNNING ? rule.roundsAtNextLook(finishedRounds) : finishedRounds;
    }

    /**
     * Returns whether a row takes part in the next round. A resolved scenario is resumed if a later interim analysis
     * finds it unresolved again.
     */
    boolean needsMoreRounds(final PlannedRow row, final int finishedRounds) {
        return finishedRounds < row.rounds() || unresolvedRows.contains(row);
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

        if (growsWithWork && finishedRounds == minRounds) {
            timeLimit = grownLimit(timeLimit, elapsed);
            status = new StoppingStatus(rule.precision(), timeLimit.toSeconds(), status.state());
        }
        final boolean isLook = rule.roundsAtNextLook(finishedRounds - 1) == finishedRounds;
        // The analysis at the time limit replaces all remaining ones, so it does not increase the type I error rate.
        final boolean isLastAnalysis =
                !isLook && finishedRounds >= minRounds && isOutOfTime(finishedRounds, elapsed, forkTimes);
        if (!isLook && !isLastAnalysis && finishedRounds != minRounds) {
            return;
        }
        final Optional<RunEvaluation> evaluation = writer.read().map(RunEvaluation::interim);
        final Set<RowKey> unresolved = evaluation.map(rule::unresolvedRows).orElse(Set.of());
        // For a row that needs more than the first look's rounds, the test after them replaces that look. Others get no
        // further one.
        final Predicate<PlannedRow> isTested = row -> isLook || isLastAnalysis || row.rounds() == finishedRounds;
        unresolvedRows = stageRows.stream()
                .filter(row -> unresolved.contains(row.key()) || (!isTested.test(row) && unresolvedRows.contains(row)))
                .collect(Collectors.toSet());
        if (finishedRounds < minRounds) {
            return;
        }
        if (unresolvedRows.isEmpty()) {
            status = status.withState(
                    evaluation.filter(rule::isTestable).isPresent() ? earlierState : StoppingState.NOTHING_TESTABLE);
        } else if (isLastAnalysis || isOutOfTime(finishedRounds, elapsed, forkTimes)) {
            status = status.withState(StoppingState.TIME_LIMIT);
        } else if (rule.roundsAtNextLook(finishedRounds) == 0) {
            status = status.withState(StoppingState.MAX_ROUNDS);
        }
    }

    /** Returns whether another round would end after the time limit. */
    private boolean isOutOfTime(
            final int finishedRounds, final Duration elapsed, final Map<PlannedRow, Duration> forkTimes) {
        final Duration end = forkTimes.entrySet().stream()
                .filter(row -> needsMoreRounds(row.getKey(), finishedRounds))
                .map(Map.Entry::getValue)
                .reduce(elapsed, Duration::plus);
        return end.toMillis() > shareOfLimit * timeLimit.toMillis();
    }
}
