package io.fizeau.results.run;

import java.util.Set;
import java.util.stream.IntStream;

/**
 * One state of the host in a scenario: the time slices after which the core-to-core latency lay in a range. Immutable.
 *
 * @param minNs the exclusive lower end of the range; 0 unless the host had a faster state.
 * @param maxNs the inclusive upper end; infinite unless the host had a slower state.
 * @param latencyNs the median in that range.
 * @param rounds those in which every fork of the scenario had enough such slices.
 */
public record HostState(double minNs, double maxNs, double latencyNs, Set<Integer> rounds) {
    /** The rounds that a state needs for its own values. */
    public static final int MIN_ROUNDS = 3;

    /** Copies the set. */
    public HostState {
        rounds = Set.copyOf(rounds);
    }

    /** Returns whether the host had no other state. */
    public boolean isOnlyState() {
        return minNs == 0 && Double.isInfinite(maxNs);
    }

    /** Returns the indexes of a fork's slices in this state. A slice whose probe failed has the state of the one before. */
    public int[] slices(final ForkResult fork) {
        final double[] latenciesNs = Slices.values(fork, Slices.CORE_TO_CORE);
        for (int i = 1; i < latenciesNs.length; i++) {
            latenciesNs[i] = latenciesNs[i] > 0 ? latenciesNs[i] : latenciesNs[i - 1];
        }
        return IntStream.range(0, latenciesNs.length)
                .filter(i -> isOnlyState() || (latenciesNs[i] > minNs && latenciesNs[i] <= maxNs))
                .toArray();
    }
}
