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

    private final RateSearch search;

    // Written by onOutcome.
    private int remainingCandidates;
    private double strideFactor;
    private double confirmedRate;
    private double rejectedRate = Double.NaN; // the lowest rate that failed or was inconclusive
    private double failedRate;
    private double nextRate; // 0 at the end

    /** Creates a confirmation that bisects only while it has tried fewer than the given number of rates. */
    RateConfirmation(final RateSearch search, final double precision, final int maxCandidates) {
        this.remainingCandidates = maxCandidates;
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
        remainingCandidates--;
        if (confirmedRate > 0 && remainingCandidates > 0 && search.exceedsPrecision(confirmedRate, rejectedRate)) {
            nextRate = RateSearch.round(Math.sqrt(confirmedRate * rejectedRate));
        } else if (confirmedRate == 0 && rejectedRate > search.lowestCandidate()) {
            nextRate = Math.max(search.lowestCandidate(), RateSearch.round(rejectedRate / strideFactor));
            strideFactor = Math.pow(strideFactor, STRIDE_GROWTH);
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
