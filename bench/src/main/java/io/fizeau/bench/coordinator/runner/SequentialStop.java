package io.fizeau.bench.coordinator.runner;

import io.fizeau.bench.coordinator.plan.PlannedRow;
import io.fizeau.results.RunResults;
import io.fizeau.results.compare.RunEvaluation;
import io.fizeau.results.compare.SequentialStoppingRule;
import io.fizeau.results.run.ResultsException;
import io.fizeau.results.run.RowKey;
import io.fizeau.results.run.StoppingState;
import io.fizeau.results.run.StoppingStatus;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The progress of a sequential run: which rows need more rounds, and when to stop. Not thread-safe. */
public final class SequentialStop {
    private final SequentialStoppingRule rule;
    private final Duration timeLimit;
    private StoppingStatus state;
    private Optional<Set<RowKey>> unresolved = Optional.empty();
    private Duration elapsed = Duration.ZERO;

    /**
     * Creates the stopping state. The time limit counts only the time in forks, and never prevents the first interim
     * analysis.
     */
    public SequentialStop(final SequentialStoppingRule rule, final Duration timeLimit) {
        this.rule = rule;
        this.timeLimit = timeLimit;
        this.state = new StoppingStatus(rule.precision(), timeLimit.toSeconds(), StoppingState.RUNNING);
    }

    StoppingStatus state() {
        return state;
    }

    /** Returns the number of rounds after which the run may stop next. */
    int plannedRounds(final int finishedRounds) {
        return state.state() == StoppingState.RUNNING ? rule.nextLook(finishedRounds) : finishedRounds;
    }

    /**
     * Returns whether a row takes part in the next round. A scenario continues if a later interim analysis withdraws
     * its verdict.
     */
    boolean needs(final PlannedRow row) {
        return unresolved
                .map(rows -> rows.contains(new RowKey(row.benchmark(), row.params())))
                .orElse(true);
    }

    /** Evaluates the run folder after a round, and returns the current estimates, one line each. */
    List<String> onRoundEnd(final Path folder, final int finishedRounds, final Duration roundTime) {
        elapsed = elapsed.plus(roundTime);
        final RunEvaluation evaluation;
        try {
            evaluation = RunResults.interim(folder, rule.options());
        } catch (final ResultsException e) {
            // No row has the selected metric yet. The final report explains that.
            update(finishedRounds, roundTime, Set.of(), false);
            return List.of();
        }
        final List<String> estimates = rule.estimates(evaluation);
        update(finishedRounds, roundTime, rule.unresolvedRows(evaluation), !estimates.isEmpty());
        return estimates;
    }

    private void update(
            final int finishedRounds,
            final Duration roundTime,
            final Set<RowKey> unresolvedNow,
            final boolean isTestable) {
        final boolean isOutOfTime =
                finishedRounds >= rule.nextLook(0) && elapsed.plus(roundTime).compareTo(timeLimit) > 0;
        // The analysis at the time limit replaces the remaining ones, so it does not add to the error rate.
        if (rule.nextLook(finishedRounds - 1) != finishedRounds && !isOutOfTime) {
            return;
        }
        unresolved = Optional.of(unresolvedNow);
        if (unresolvedNow.isEmpty()) {
            state = state.with(isTestable ? StoppingState.RESOLVED : StoppingState.NOTHING_TESTABLE);
        } else if (isOutOfTime) {
            state = state.with(StoppingState.TIME_LIMIT);
        } else if (rule.nextLook(finishedRounds) == 0) {
            state = state.with(StoppingState.MAX_ROUNDS);
        }
    }
}
