package io.fizeau.bench.engine;

import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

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
    private Optional<Set<RowKey>> unresolvedRows = Optional.empty();
    private Duration elapsed = Duration.ZERO;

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
        return unresolvedRows.map(rows -> rows.contains(key(row))).orElse(true);
    }

    private static RowKey key(final PlannedRow row) {
        return new RowKey(row.benchmark(), row.params());
    }

    /**
     * Evaluates the run folder after a round, and returns the current estimates, one line each.
     *
     * @param forkTimes how long a fork of each row takes.
     */
    List<String> onRoundEnd(
            final RunWriter writer,
            final int finishedRounds,
            final Duration totalTime,
            final Map<PlannedRow, Duration> forkTimes) {
        elapsed = totalTime;
        if (growsWithWork && finishedRounds == rule.roundsAtNextLook(0)) {
            timeLimit = Collections.max(List.of(timeLimit, elapsed.multipliedBy(LIMIT_FACTOR)));
            status = new StoppingStatus(rule.precision(), timeLimit.toSeconds(), status.state());
        }
        final RunEvaluation evaluation;
        try {
            evaluation = writer.evaluateInterim();
        } catch (final ResultsException e) {
            // The folder is unreadable. The final report explains that.
            update(finishedRounds, forkTimes, Set.of(), false);
            return List.of();
        }
        final List<String> estimates = rule.estimates(evaluation);
        update(finishedRounds, forkTimes, rule.unresolvedRows(evaluation), !estimates.isEmpty());
        return estimates;
    }

    private void update(
            final int finishedRounds,
            final Map<PlannedRow, Duration> forkTimes,
            final Set<RowKey> newUnresolvedRows,
            final boolean isTestable) {
        final boolean isLook = rule.roundsAtNextLook(finishedRounds - 1) == finishedRounds;
        final Duration nextRoundTime = forkTimes.entrySet().stream()
                .filter(row -> isLook ? newUnresolvedRows.contains(key(row.getKey())) : needsMoreRounds(row.getKey()))
                .map(Map.Entry::getValue)
                .reduce(Duration.ZERO, Duration::plus);
        final boolean isOutOfTime = finishedRounds >= rule.roundsAtNextLook(0)
                && elapsed.plus(nextRoundTime).compareTo(timeLimit) > 0;
        // The analysis at the time limit replaces all remaining analyses, so it does not increase the type I error
        // rate.
        if (!isLook && !isOutOfTime) {
            return;
        }
        unresolvedRows = Optional.of(newUnresolvedRows);
        if (newUnresolvedRows.isEmpty()) {
            status = status.withState(isTestable ? StoppingState.RESOLVED : StoppingState.NOTHING_TESTABLE);
        } else if (isOutOfTime) {
            status = status.withState(StoppingState.TIME_LIMIT);
        } else if (rule.roundsAtNextLook(finishedRounds) == 0) {
            status = status.withState(StoppingState.MAX_ROUNDS);
        }
    }
}
