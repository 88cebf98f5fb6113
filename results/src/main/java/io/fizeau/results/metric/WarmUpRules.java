package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.HostStates;
import io.fizeau.results.run.Slices;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoublePredicate;

/** Decides from the {@link WarmUpMetrics} whether forks were measured in a steady state. Stateless. */
public final class WarmUpRules {
    private static final double MAX_JIT_FRACTION = 0.05;

    /** Busier compilers have a backlog. The score then moves in steps, and a short measurement may lie between two. */
    private static final double BACKLOG_JIT_FRACTION = 0.2;

    private static final double MAX_DRIFT = 1.1;

    /** The host's speed drifts too, but not in the same direction in most of several forks. */
    private static final int MIN_DRIFTING_FORKS = 4;

    private static final int MIN_SLICES_FOR_TREND = 6;

    private WarmUpRules() {}

    /**
     * Returns whether at least half of the forks were measured before their warm-up reached a steady state. Fewer such
     * forks mostly widen the confidence interval. A fork without warm-up metrics counts as settled. A score that
     * improved in three quarters of the forks is unsettled whatever the compilers did.
     */
    public static boolean isUnsettled(final List<ForkResult> forks) {
        final long unsettledCount =
                forks.stream().filter(WarmUpRules::isUnsettled).count();
        final long improvingCount =
                forks.stream().filter(fork -> speedUp(fork) > MAX_DRIFT).count();
        return (unsettledCount > 0 && 2 * unsettledCount >= forks.size()) || isMost(improvingCount, forks);
    }

    /** Returns whether the score rose during the measurement of three quarters of the forks, or fell in as many. */
    public static boolean isDrifting(final List<ForkResult> forks) {
        return isSlowingDown(forks) || isMost(countDrifts(forks, drift -> drift > MAX_DRIFT), forks);
    }

    /** Returns whether the rate fell during the measurement of three quarters of the forks. */
    public static boolean isSlowingDown(final List<ForkResult> forks) {
        return isMost(countDrifts(forks, drift -> drift < 1 / MAX_DRIFT), forks);
    }

    /** A change of the host's state looks like a speed-up, so only the slices of the fork's usual state can show one. */
    private static double speedUp(final ForkResult fork) {
        final double reported = ForkMetrics.secondary(fork, WarmUpMetrics.SPEED_UP);
        final int[] slices = HostStates.usualState(fork)
                .filter(state -> !state.isOnlyState() && ForkMetrics.secondary(fork, WarmUpMetrics.TIMED_OUT) == 0)
                .map(state -> state.slices(fork))
                .orElse(new int[0]);
        if (slices.length < MIN_SLICES_FOR_TREND
                || Slices.values(fork, Slices.DURATION).length != fork.iterationCount()
                || slices[slices.length - 1] >= fork.iterationCount()) {
            return reported;
        }
        final int half = slices.length / 2;
        final double factor = ForkMetrics.score(fork, Arrays.copyOfRange(slices, half, slices.length))
                / ForkMetrics.score(fork, Arrays.copyOf(slices, half));
        return Math.min(reported, Double.isNaN(ForkMetrics.nsPerUnit(fork)) ? factor : 1 / factor);
    }

    private static long countDrifts(final List<ForkResult> forks, final DoublePredicate condition) {
        return forks.stream()
                .mapToDouble(fork -> ForkMetrics.secondary(fork, WarmUpMetrics.DRIFT))
                .filter(condition)
                .count();
    }

    private static boolean isMost(final long count, final List<ForkResult> forks) {
        return count >= MIN_DRIFTING_FORKS && 4 * count >= 3L * forks.size();
    }

    private static boolean isUnsettled(final ForkResult fork) {
        // Faster code cannot send more than a full link carries. A slow link also prolongs compilation.
        final LinkLoad link = ForkMetrics.linkLoad(fork);
        final double speedUp = speedUp(fork);
        if (link.isFull() || (link.isPresent() && speedUp <= MAX_DRIFT)) {
            return false;
        }
        return isUnsettled(
                ForkMetrics.secondary(fork, WarmUpMetrics.TIMED_OUT),
                ForkMetrics.secondary(fork, WarmUpMetrics.JIT),
                speedUp);
    }

    /**
     * Returns whether the values of {@link WarmUpMetrics#TIMED_OUT}, {@link WarmUpMetrics#JIT} and {@link WarmUpMetrics#SPEED_UP} show that compilation was still improving
     * a fork's score. The host's speed alone also changes a score. NaN stands for an unknown value.
     */
    public static boolean isUnsettled(final double timedOut, final double jitFraction, final double speedUp) {
        final boolean isKnownToBeSteady = speedUp <= MAX_DRIFT && !(jitFraction > BACKLOG_JIT_FRACTION);
        return (timedOut > 0 || jitFraction > MAX_JIT_FRACTION) && !isKnownToBeSteady;
    }
}
