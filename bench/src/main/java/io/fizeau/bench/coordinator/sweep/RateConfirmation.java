package io.fizeau.bench.coordinator.sweep;

import java.util.OptionalDouble;

/**
 * A state machine that confirms the result of a finished {@link RateSearch}, whose short steps can miss rare pauses. If
 * that rate does not pass, it descends in growing strides until one does, and then bisects. Not thread-safe.
 */
final class RateConfirmation {
    /** The first stride as a fraction of the precision, which it must not exceed after rounding. */
    private static final double FIRST_STRIDE = 0.9;

    /** The growth of the strides on a log scale. Pauses that do not depend on the load thus cost few confirmations. */
    private static final double STRIDE_GROWTH = 4;

    private static final double STRIDE_GROWTH_OF_DECISION = 2;

    /** After this many rates, a decision takes a confirmed one as a lower bound. */
    private static final int MAX_CANDIDATES_OF_DECISION = 3;

    private final RateSearch search;
    private final boolean isForDecision;

    // Written by onOutcome.
    private int candidateCount;
    private double strideFactor;
    private double confirmedRate;
    private double rejectedRate = Double.NaN; // the lowest rate that failed or was inconclusive
    private double failedRate;
    private double nextRate; // 0 at the end

    /** Creates a confirmation. One for a decision must end near its planned time, and has no time to bisect a long stride. */
    RateConfirmation(final RateSearch search, final double precision, final boolean isForDecision) {
        this.isForDecision = isForDecision;
        this.search = search;
        this.strideFactor = 1 + FIRST_STRIDE * precision;
        this.failedRate = search.bracket().failedPerSecond();
        this.nextRate = Math.max(search.bracket().sustainedPerSecond(), search.lowestCandidate());
    }

    /** Returns the rate to confirm, or empty if the result is final. */
    OptionalDouble nextRate() {
        return nextRate > 0 ? OptionalDouble.of(nextRate) : OptionalDouble.empty();
    }

    /** Records the outcome of all forks that were to confirm the {@link #nextRate()}. */
    void onOutcome(final StepOutcome outcome) {
        if (outcome == StepOutcome.PASS) {
            confirmedRate = nextRate;
        } else {
            rejectedRate = nextRate;
            failedRate = outcome == StepOutcome.FAIL ? nextRate : failedRate;
        }
        final boolean mayBisect = ++candidateCount < MAX_CANDIDATES_OF_DECISION || !isForDecision;
        if (confirmedRate > 0 && mayBisect && search.exceedsPrecision(confirmedRate, rejectedRate)) {
            nextRate = RateSearch.round(Math.sqrt(confirmedRate * rejectedRate));
        } else if (confirmedRate == 0 && rejectedRate > search.lowestCandidate()) {
            nextRate = Math.max(search.lowestCandidate(), RateSearch.round(rejectedRate / strideFactor));
            strideFactor = Math.pow(strideFactor, isForDecision ? STRIDE_GROWTH_OF_DECISION : STRIDE_GROWTH);
        } else {
            nextRate = 0;
        }
    }

    /** Returns the current bounds, of which the lower one is confirmed. */
    RateBracket bracket() {
        return nextRate > 0
                ? new RateBracket(confirmedRate, failedRate, RateBracket.SearchState.UNFINISHED)
                : search.finalBracket(confirmedRate, failedRate);
    }
}
