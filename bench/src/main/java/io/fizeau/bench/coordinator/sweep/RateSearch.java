package io.fizeau.bench.coordinator.sweep;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;

/**
 * A state machine that searches for the maximum sustainable rate. It consumes the outcomes of steps (forks at one
 * offered rate), and returns the next rate to measure. Not thread-safe.
 *
 * <ol> <li>Ramp-up: the rate doubles after each passed step. A failed step is repeated. The ramp-up ends at a rate
 * that failed in all of its {@code stepsPerRate} steps. If the initial rate is beyond the capacity, it is halved instead.
 *   <li>Bisection: the bracket between the lower and the upper bound is bisected on a log scale. Each rate is measured
 *       {@code stepsPerRate} times, or until two outcomes disagree. The lower bound is the highest rate that passed
 *       all its steps, provided that no lower rate failed at least as often as it passed. The upper bound is the
 *       lowest rate that failed all its steps and lies above every rate that ever passed. A rate with mixed outcomes
 *       stays inside the bracket, and the search continues on both sides of that rate.
 *   <li>Termination: the distance from each bound to the nearest measured rate is within the precision, and the lower
 *       bound has been measured {@code stepsPerRate} times.
 *   <li>Check: if the steps shared one warm JVM, fresh forks repeat both bounds. One that disagrees resumes the search. </ol>
 *
 * <p>Both bounds require unanimous outcomes so that the bracket contains the true saturation point. In simulations with
 * a 3% spread between forks, a majority vote put the upper bound below the true value in 18% of searches, compared with
 * 2 to 3% for unanimous outcomes.
 */
final class RateSearch {
    /** The step budget. A search that exhausts it, as on a noisy host, ends with the current bracket. */
    static final int MAX_STEPS = 60;

    private static final double RAMP_UP_FACTOR = 2;
    /** Allows three halvings below a saturated rate. A latency limit that still fails there does not depend on the load. */
    private static final double MIN_FRACTION_OF_SATURATED_RATE = 0.1;

    /** Rounds rates to 4 significant digits for readability; this is far finer than any allowed precision. */
    private static final MathContext RATE_ROUNDING = new MathContext(4);
    /** The typical number of doublings in the ramp-up, for time estimates. */
    private static final int TYPICAL_DOUBLINGS = 9;

    private static final int TYPICAL_DOUBLINGS_OF_HEADROOM = 3;

    private final double initialRatePerSecond;
    private final double maxRatePerSecond;
    private final double precision;
    private final int stepsPerRate;
    private final int forksAtLowerBound;
    private final TreeMap<Double, OutcomeCounts> countsByRate = new TreeMap<>();
    private double minRatePerSecond; // lowered by onSaturated
    private int typicalDoublings = TYPICAL_DOUBLINGS; // written by expectLimitNear
    private int maxBisectionSteps = MAX_STEPS; // written by expectLimitNear
    private int bisectionStepCount; // written by onOutcome
    private int stepCount; // written by onOutcome
    private double currentRate = Double.NaN; // The bisection rate that needs more steps. Written by nextRate.

    /**
     * Creates a search.
     *
     * @param initialRatePerSecond the initial rate.
     * @param maxRatePerSecond the maximum rate that can be offered.
     * @param precision the target relative width of the bracket; 0.05 is 5%.
     * @param stepsPerRate the number of independent steps per rate.
     */
    RateSearch(
            final double initialRatePerSecond,
            final double maxRatePerSecond,
            final double precision,
            final int stepsPerRate) {
        this(initialRatePerSecond, maxRatePerSecond, precision, stepsPerRate, stepsPerRate);
    }

    /** Creates a search whose lower bound needs the given number of fresh forks after warm steps. */
    RateSearch(
            final double initialRatePerSecond,
            final double maxRatePerSecond,
            final double precision,
            final int stepsPerRate,
            final int forksAtLowerBound) {
        this.forksAtLowerBound = forksAtLowerBound;
        this.initialRatePerSecond = initialRatePerSecond;
        this.minRatePerSecond = initialRatePerSecond;
        this.maxRatePerSecond = maxRatePerSecond;
        this.precision = precision;
        this.stepsPerRate = stepsPerRate;
    }

    /**
     * Returns the next rate to measure, or empty if the search has finished. The result changes only after
     * {@link #onOutcome}.
     */
    OptionalDouble nextRate() {
        final OptionalDouble searched = nextSearchedRate();
        return searched.isPresent() ? searched : nextUncheckedBound();
    }

    /** Returns whether the bounds are still unknown, so that the next step need not be a check of one. */
    boolean isSearching() {
        return nextSearchedRate().isPresent();
    }

    private OptionalDouble nextUncheckedBound() {
        final double highRate = isRampingUp() ? Double.NaN : upperBound();
        if (missingForks(highRate, 1) > 0) {
            return OptionalDouble.of(highRate);
        }
        return missingForks(lowerBound(), forksAtLowerBound) > 0
                ? OptionalDouble.of(lowerBound())
                : OptionalDouble.empty();
    }

    private int missingForks(final double ratePerSecond, final int forkCount) {
        final OutcomeCounts counts = countsByRate.get(ratePerSecond);
        return counts == null || counts.warm == 0 ? 0 : Math.max(0, forkCount - counts.total() + counts.warm);
    }

    private OptionalDouble nextSearchedRate() {
        if (stepCount >= MAX_STEPS) {
            return OptionalDouble.empty();
        }
        if (countsByRate.isEmpty()) {
            return OptionalDouble.of(initialRatePerSecond);
        }
        return isRampingUp() ? nextRampUpRate() : nextBisectionRate();
    }

    /** Records the outcome of a fresh fork. */
    void onOutcome(final double ratePerSecond, final StepOutcome outcome) {
        onOutcome(ratePerSecond, outcome, false);
    }

    /** Records the outcome of a step, which may have shared a warm JVM with others. */
    void onOutcome(final double ratePerSecond, final StepOutcome outcome, final boolean isWarm) {
        bisectionStepCount += isRampingUp() ? 0 : 1;
        final OutcomeCounts counts = countsByRate.computeIfAbsent(ratePerSecond, any -> new OutcomeCounts());
        counts.add(outcome);
        counts.warm += isWarm ? 1 : 0;
        stepCount++;
    }

    /** Records that a rate is beyond the capacity, so that lower ones than the initial rate are worth a step. */
    void onSaturated(final double ratePerSecond) {
        minRatePerSecond = Math.min(minRatePerSecond, Math.max(1, MIN_FRACTION_OF_SATURATED_RATE * ratePerSecond));
    }

    /** Declares that the limit matters even below a rate that the user requires, and is probably not far above it. Once a rate has passed, the bisection then gets no more steps than the whole search should take, so that mixed outcomes only widen the bracket. */
    void expectLimitNear(final double ratePerSecond) {
        onSaturated(ratePerSecond);
        typicalDoublings = TYPICAL_DOUBLINGS_OF_HEADROOM;
        maxBisectionSteps = remainingSteps();
    }

    /** Returns the current bounds of the maximum sustainable rate. */
    RateBracket bracket() {
        final double sustainedRate = lowerBound();
        final double failedRate = isRampingUp() ? Double.NaN : upperBound();
        if (nextRate().isPresent()) {
            return new RateBracket(sustainedRate, failedRate, RateBracket.SearchState.UNFINISHED);
        }
        return finalBracket(sustainedRate, failedRate);
    }

    /** Returns the lowest rate that did not fail all its steps, or 0 if there is none. */
    double lowestCandidate() {
        return countsByRate.entrySet().stream()
                .filter(entry -> !entry.getValue().allFailed())
                .mapToDouble(Map.Entry::getKey)
                .findFirst()
                .orElse(0);
    }

    /** Returns the result of a search that has ended with the given bounds. */
    RateBracket finalBracket(final double sustainedRate, final double failedRate) {
        if (sustainedRate == 0) {
            return new RateBracket(sustainedRate, failedRate, RateBracket.SearchState.NONE_SUSTAINED);
        }
        if (Double.isNaN(failedRate)) {
            return new RateBracket(sustainedRate, failedRate, RateBracket.SearchState.NO_LIMIT);
        }
        return new RateBracket(
                sustainedRate,
                failedRate,
                exceedsPrecision(sustainedRate, failedRate)
                        ? RateBracket.SearchState.INCONSISTENT
                        : RateBracket.SearchState.FOUND);
    }

    /** Estimates the number of remaining steps. */
    int remainingSteps() {
        if (!isSearching()) {
            return missingForks(isRampingUp() ? Double.NaN : upperBound(), 1)
                    + missingForks(lowerBound(), forksAtLowerBound);
        }
        final int rampUpSteps = isRampingUp() ? Math.max(1, typicalDoublings - countsByRate.size()) + stepsPerRate : 0;
        final double boundRatio =
                isRampingUp() ? RAMP_UP_FACTOR : upperBound() / Math.max(lowerBound(), upperBound() / RAMP_UP_FACTOR);
        final double bisectionCount = Math.ceil(Math.log(Math.log(boundRatio) / Math.log1p(precision)) / Math.log(2));
        return rampUpSteps + stepsPerRate * (int) Math.max(1, bisectionCount);
    }

    private boolean isRampingUp() {
        return countsByRate.values().stream().noneMatch(counts -> counts.allFailed() && counts.total() >= stepsPerRate);
    }

    private OptionalDouble nextRampUpRate() {
        final Map.Entry<Double, OutcomeCounts> highestEntry = countsByRate.lastEntry();
        if (highestEntry.getValue().hasFailed() && highestEntry.getValue().total() < stepsPerRate) {
            return OptionalDouble.of(highestEntry.getKey());
        }
        final double doubledRate = highestEntry.getKey() * RAMP_UP_FACTOR;
        return doubledRate <= maxRatePerSecond ? OptionalDouble.of(doubledRate) : repeatLowerBound();
    }

    private OptionalDouble nextBisectionRate() {
        if (needsRepeat()) {
            return OptionalDouble.of(currentRate);
        }
        final double lowRate = lowerBound();
        if (lowRate == 0) {
            final double halvedRate = countsByRate.firstKey() / RAMP_UP_FACTOR;
            return halvedRate < minRatePerSecond ? OptionalDouble.empty() : measure(halvedRate);
        }
        if (bisectionStepCount >= maxBisectionSteps) {
            return repeatLowerBound();
        }
        final double lowestNotAllPassedRate = lowestNotAllPassed(lowRate);
        if (exceedsPrecision(lowRate, lowestNotAllPassedRate)) {
            return bisect(lowRate, lowestNotAllPassedRate);
        }
        final double highRate = upperBound();
        final double highestNotAllFailedRate = countsByRate.headMap(highRate).lastKey();
        if (exceedsPrecision(highestNotAllFailedRate, highRate)) {
            return bisect(highestNotAllFailedRate, highRate);
        }
        return repeatLowerBound();
    }

    /**
     * Returns whether the current rate needs more steps. A rate with mixed outcomes cannot become a bound, so it is
     * not measured again.
     */
    private boolean needsRepeat() {
        final OutcomeCounts counts = countsByRate.get(currentRate);
        return !Double.isNaN(currentRate) && (counts == null || (counts.total() < stepsPerRate && !counts.isMixed()));
    }

    /** Returns the lower bound if it needs more steps. The ramp-up may have measured it only once. */
    private OptionalDouble repeatLowerBound() {
        final double lowRate = lowerBound();
        return lowRate > 0 && stepCountAt(lowRate) < stepsPerRate ? OptionalDouble.of(lowRate) : OptionalDouble.empty();
    }

    private OptionalDouble bisect(final double lowRate, final double highRate) {
        return measure(Math.sqrt(lowRate * highRate));
    }

    private OptionalDouble measure(final double ratePerSecond) {
        currentRate = round(ratePerSecond);
        return OptionalDouble.of(currentRate);
    }

    static double round(final double ratePerSecond) {
        return BigDecimal.valueOf(ratePerSecond).round(RATE_ROUNDING).doubleValue();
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

    /** Returns the upper bound. Valid only after the ramp-up, when the highest rate has failed all its steps. */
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

    private double lowestNotAllPassed(final double exclusiveMinRate) {
        return countsByRate.tailMap(exclusiveMinRate, false).entrySet().stream()
                .filter(entry -> !entry.getValue().allPassed())
                .mapToDouble(Map.Entry::getKey)
                .findFirst()
                .orElse(Double.NaN);
    }

    private int stepCountAt(final double ratePerSecond) {
        final OutcomeCounts counts = countsByRate.get(ratePerSecond);
        return counts == null ? 0 : counts.total();
    }

    boolean exceedsPrecision(final double lowRate, final double highRate) {
        return highRate > lowRate * (1 + precision);
    }

    /** The outcome counts of one rate. Not thread-safe. */
    private static final class OutcomeCounts {
        private int passed;
        private int failed;
        private int inconclusive;
        private int warm;

        void add(final StepOutcome outcome) {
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
