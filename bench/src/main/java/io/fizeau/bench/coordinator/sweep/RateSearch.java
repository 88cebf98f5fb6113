package io.fizeau.bench.coordinator.sweep;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * A state machine that searches for the max sustainable rate. It consumes probe outcomes and returns the next rate to
 * probe. Not thread-safe.
 *
 * <ol> <li>Ramp-up: the rate doubles after each passed probe. A failed probe is repeated; the ramp-up ends at a rate
 * that failed in all repeats.
 *   <li>Bisection: the bracket is bisected on a log scale. Each rate is repeated until it has all its repeats or two of
 *       them disagree. The lower bound is the highest rate that passed all its probes and has no lower rate that failed
 *       at least as often as it passed. The upper bound is the lowest rate that failed all its probes and lies above
 *       every rate that ever passed. A rate with mixed outcomes stays inside the bracket, and the bounds are searched
 *       on either side of it.
 *   <li>Termination: no gap next to a bound is wider than the precision, and the lower bound has all its repeats. </ol>
 *
 * <p>Both bounds require unanimous repeats so that the bracket contains the true saturation point. In simulations with
 * a 3% spread between forks, a majority vote put the upper bound below the true value in 18% of searches; unanimity
 * does so in 2 to 3%.
 */
final class RateSearch {
    /** The probe budget. A search that exhausts it, as on a noisy host, ends with the current bracket. */
    static final int MAX_PROBES = 60;

    private static final double RAMP_UP_FACTOR = 2;
    /** Rounds rates to 4 significant digits for readability; this is far finer than any allowed precision. */
    private static final MathContext RATE_ROUNDING = new MathContext(4);
    /** The typical number of doublings in the ramp-up, for time estimates. */
    private static final int TYPICAL_DOUBLINGS = 9;

    private final double initialRatePerSecond;
    private final double maxRatePerSecond;
    private final double precision;
    private final int repeats;
    private final TreeMap<Double, OutcomeCounts> countsByRate = new TreeMap<>();
    private int probeCount; // written by onOutcome
    private double currentRate = Double.NaN; // written by next: the bisection rate that still needs repeats

    /**
     * Creates a search.
     *
     * @param initialRatePerSecond the initial rate.
     * @param maxRatePerSecond the max rate that can be offered.
     * @param precision the target relative width of the bracket; 0.05 is 5%.
     * @param repeats the number of independent probes per rate.
     */
    RateSearch(
            final double initialRatePerSecond,
            final double maxRatePerSecond,
            final double precision,
            final int repeats) {
        this.initialRatePerSecond = initialRatePerSecond;
        this.maxRatePerSecond = maxRatePerSecond;
        this.precision = precision;
        this.repeats = repeats;
    }

    /**
     * Returns the next rate to probe, or empty if the search has finished. The result changes only after
     * {@link #onOutcome}.
     */
    OptionalDouble next() {
        if (probeCount >= MAX_PROBES) {
            return OptionalDouble.empty();
        }
        if (countsByRate.isEmpty()) {
            return OptionalDouble.of(initialRatePerSecond);
        }
        return isRampingUp() ? nextRampUpRate() : nextBisectionRate();
    }

    /** Records the outcome of a probe. */
    void onOutcome(final double ratePerSecond, final ProbeOutcome outcome) {
        countsByRate.computeIfAbsent(ratePerSecond, any -> new OutcomeCounts()).add(outcome);
        probeCount++;
    }

    /** Returns the current bounds of the max sustainable rate. */
    RateBracket bracket() {
        final double passed = lowerBound();
        final double failed = isRampingUp() ? Double.NaN : upperBound();
        if (next().isPresent()) {
            return new RateBracket(passed, failed, RateBracket.SearchState.UNFINISHED);
        }
        if (passed == 0) {
            return new RateBracket(passed, failed, RateBracket.SearchState.NONE_SUSTAINED);
        }
        if (Double.isNaN(failed)) {
            return new RateBracket(passed, failed, RateBracket.SearchState.NO_LIMIT);
        }
        return new RateBracket(
                passed,
                failed,
                exceedsPrecision(passed, failed)
                        ? RateBracket.SearchState.INCONSISTENT
                        : RateBracket.SearchState.FOUND);
    }

    /** Estimates the number of remaining probes. */
    int remainingProbes() {
        if (next().isEmpty()) {
            return 0;
        }
        final int rampUpProbes = isRampingUp() ? Math.max(1, TYPICAL_DOUBLINGS - countsByRate.size()) + repeats : 0;
        final double boundRatio =
                isRampingUp() ? RAMP_UP_FACTOR : upperBound() / Math.max(lowerBound(), upperBound() / RAMP_UP_FACTOR);
        final double bisections = Math.ceil(Math.log(Math.log(boundRatio) / Math.log1p(precision)) / Math.log(2));
        return rampUpProbes + repeats * (int) Math.max(1, bisections);
    }

    private boolean isRampingUp() {
        return countsByRate.values().stream().noneMatch(counts -> counts.allFailed() && counts.total() >= repeats);
    }

    private OptionalDouble nextRampUpRate() {
        final Map.Entry<Double, OutcomeCounts> highest = countsByRate.lastEntry();
        if (highest.getValue().hasFailed() && highest.getValue().total() < repeats) {
            return OptionalDouble.of(highest.getKey());
        }
        final double higher = highest.getKey() * RAMP_UP_FACTOR;
        return higher <= maxRatePerSecond ? OptionalDouble.of(higher) : repeatLowerBound();
    }

    private OptionalDouble nextBisectionRate() {
        if (needsRepeat()) {
            return OptionalDouble.of(currentRate);
        }
        final double low = lowerBound();
        if (low == 0) {
            return OptionalDouble.empty();
        }
        final double lowestNotPassed = lowestNotAllPassed(low);
        if (exceedsPrecision(low, lowestNotPassed)) {
            return bisect(low, lowestNotPassed);
        }
        final double high = upperBound();
        final double highestNotFailed = countsByRate.headMap(high).lastKey();
        if (exceedsPrecision(highestNotFailed, high)) {
            return bisect(highestNotFailed, high);
        }
        return repeatLowerBound();
    }

    /**
     * Returns whether the current rate needs more repeats. A rate with mixed outcomes cannot be a bound, so it needs
     * none.
     */
    private boolean needsRepeat() {
        final OutcomeCounts counts = countsByRate.get(currentRate);
        return !Double.isNaN(currentRate) && (counts == null || (counts.total() < repeats && !counts.isMixed()));
    }

    /** Repeats the lower bound, which the ramp-up may have probed only once. */
    private OptionalDouble repeatLowerBound() {
        final double low = lowerBound();
        return low > 0 && total(low) < repeats ? OptionalDouble.of(low) : OptionalDouble.empty();
    }

    private OptionalDouble bisect(final double low, final double high) {
        currentRate =
                BigDecimal.valueOf(Math.sqrt(low * high)).round(RATE_ROUNDING).doubleValue();
        return OptionalDouble.of(currentRate);
    }

    private double lowerBound() {
        double bound = 0;
        for (final Map.Entry<Double, OutcomeCounts> entry : countsByRate.entrySet()) {
            if (entry.getValue().isMostlyFailed()) {
                break;
            }
            bound = entry.getValue().allPassed() ? entry.getKey() : bound;
        }
        return bound;
    }

    /** Returns the upper bound. Valid only after the ramp-up, when the highest rate has failed all its probes. */
    private double upperBound() {
        double bound = Double.NaN;
        for (final Map.Entry<Double, OutcomeCounts> entry :
                countsByRate.descendingMap().entrySet()) {
            if (!entry.getValue().allFailed()) {
                break;
            }
            bound = entry.getKey();
        }
        return bound;
    }

    private double lowestNotAllPassed(final double above) {
        return countsByRate.tailMap(above, false).entrySet().stream()
                .filter(entry -> !entry.getValue().allPassed())
                .mapToDouble(Map.Entry::getKey)
                .findFirst()
                .orElse(Double.NaN);
    }

    private int total(final double ratePerSecond) {
        final OutcomeCounts counts = countsByRate.get(ratePerSecond);
        return counts == null ? 0 : counts.total();
    }

    private boolean exceedsPrecision(final double low, final double high) {
        return high > low * (1 + precision);
    }

    /** The outcome counts of one rate. Not thread-safe. */
    private static final class OutcomeCounts {
        private int passed;
        private int failed;
        private int inconclusive;

        void add(final ProbeOutcome outcome) {
            switch (outcome) {
                case PASS -> passed++;
                case FAIL -> failed++;
                case INCONCLUSIVE -> inconclusive++;
            }
        }

        int total() {
            return passed + failed + inconclusive;
        }

        boolean hasFailed() {
            return failed > 0;
        }

        boolean allPassed() {
            return passed == total();
        }

        boolean allFailed() {
            return failed == total();
        }

        /** Returns whether the outcomes disagree or are inconclusive. */
        boolean isMixed() {
            return !allPassed() && !allFailed();
        }

        /** Returns whether the rate failed at least as often as it passed, which rules out a transient failure. */
        boolean isMostlyFailed() {
            return failed > 0 && failed >= passed;
        }
    }
}
