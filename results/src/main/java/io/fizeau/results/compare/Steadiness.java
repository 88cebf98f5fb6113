package io.fizeau.results.compare;

import io.fizeau.results.metric.RateTrend;
import io.fizeau.results.metric.WarmUpRules;
import io.fizeau.results.run.ForkResult;
import io.fizeau.results.stats.RatioEstimate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Whether the score of a comparison's candidate stands for a longer run. A leak is cheap at first, so a short fork shows it as a
 * trend, and not as a level. Immutable.
 *
 * @param slowdown the factor by which the candidate's rate fell more than the baseline's, from the first third of a fork to the last.
 * @param hasOwnDrift whether only the candidate's rate fell so much that its row has a note about it.
 * @param isUnsettled whether either side has no steady state.
 */
public record Steadiness(RatioEstimate slowdown, boolean hasOwnDrift, boolean isUnsettled) {
    /** For a comparison that is not examined. */
    static final Steadiness UNKNOWN = new Steadiness(RatioEstimate.NONE, false, false);

    private static final double MIN_SLOWDOWN = 1.01;

    /** A load on the host slows both sides, and may take only one of them across the limit of the note. */
    private static final double MIN_OWN_DRIFT = 1.05;

    /** A smaller trend counts if the candidate is slower too, with the evidence that otherwise an equal one needs. */
    private static final double MIN_SLOWDOWN_IF_SLOWER = 1.002;

    // Two-sided levels. A suspicion only costs rounds, but each row of unchanged code could block or end the whole gate
    // by chance.
    private static final double SUSPECTED_P_VALUE = 0.3;
    private static final double SHOWN_P_VALUE = 0.005;
    private static final double CERTAIN_P_VALUE = 0.0005;

    /** For this many rounds, a slower candidate goes on until its interval excludes a leak of this size. */
    private static final int MAX_EXCLUDING_ROUNDS = 14;

    private static final double EXCLUDED_SLOWDOWN = 1.02;

    /**
     * Examines the forks of both sides.
     *
     * @param isPaired whether the forks of a round ran together.
     */
    static Steadiness of(final List<ForkResult> baseline, final List<ForkResult> candidate, final boolean isPaired) {
        final RatioEstimate slowdown = isPaired
                ? pairedSlowdown(baseline, candidate)
                : RatioEstimate.unpaired(trends(candidate), trends(baseline));
        return new Steadiness(
                slowdown,
                WarmUpRules.isSlowingDown(candidate)
                        && !WarmUpRules.isSlowingDown(baseline)
                        && !(slowdown.ratio() < MIN_OWN_DRIFT),
                lacksSteadyState(baseline) || lacksSteadyState(candidate));
    }

    private static RatioEstimate pairedSlowdown(final List<ForkResult> baseline, final List<ForkResult> candidate) {
        final Map<Integer, ForkResult> partners = new HashMap<>();
        baseline.forEach(fork -> partners.put(fork.entry().round(), fork));
        final double[] factors = candidate.stream()
                .flatMap(fork -> Stream.ofNullable(partners.get(fork.entry().round()))
                        .map(partner -> RateTrend.of(partner) / RateTrend.of(fork)))
                .mapToDouble(Double::doubleValue)
                .filter(Double::isFinite)
                .toArray();
        return RatioEstimate.paired(
                DoubleStream.generate(() -> 1).limit(factors.length).toArray(), factors);
    }

    private static double[] trends(final List<ForkResult> forks) {
        return forks.stream().mapToDouble(RateTrend::of).toArray();
    }

    private static boolean lacksSteadyState(final List<ForkResult> forks) {
        return WarmUpRules.isDrifting(forks) || WarmUpRules.isUnsettled(forks);
    }

    /**
     * Returns whether more rounds may show that the candidate keeps getting slower.
     *
     * @param isSlower whether its score is worse, as it is after a leak has grown during the warm-up.
     */
    boolean isSlowdownSuspected(final boolean isSlower) {
        return hasSlowdown(SUSPECTED_P_VALUE)
                || (isSlower && hasMildSlowdown(Verdict.SIGNIFICANCE))
                || (isSlower
                        && slowdown.candidateCount() < MAX_EXCLUDING_ROUNDS
                        && slowdown.high() > EXCLUDED_SLOWDOWN);
    }

    /** Returns whether the candidate keeps getting slower. Unchanged code is rarely slower too, so that needs less evidence. */
    boolean isSlowdownShown(final boolean isSlower) {
        return isSlower
                ? hasSlowdown(Verdict.SIGNIFICANCE) || hasMildSlowdown(SHOWN_P_VALUE)
                : hasSlowdown(SHOWN_P_VALUE);
    }

    /** Returns whether more rounds would not change that. */
    boolean isSlowdownCertain() {
        return hasSlowdown(CERTAIN_P_VALUE);
    }

    private boolean hasMildSlowdown(final double level) {
        return slowdown.ratio() > MIN_SLOWDOWN_IF_SLOWER && slowdown.pValue() < level;
    }

    private boolean hasSlowdown(final double level) {
        return hasOwnDrift || (slowdown.ratio() > MIN_SLOWDOWN && slowdown.pValue() < level);
    }
}
