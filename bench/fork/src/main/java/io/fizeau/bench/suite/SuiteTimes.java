package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.IterationTimes;
import java.time.Duration;

/**
 * What a row of a suite asks of the times of its forks. The planner decides them. Immutable.
 *
 * @param preferred the times that lengthen those of a preset, but not those that the user sets.
 * @param required the shortest times that ensure a steady state. A row with less is invalid.
 * @param expectedIteration what an iteration takes to collect its metrics, however short JMH's time is.
 * @param priming the typical time of the work that precedes the warm-up, such as a number of handshakes.
 * @param isAlwaysPrimed whether that work is done even without a warm-up.
 */
public record SuiteTimes(
        IterationTimes preferred,
        IterationTimes required,
        Duration expectedIteration,
        Duration priming,
        boolean isAlwaysPrimed) {
    /** For a row that any times suit. */
    public static final SuiteTimes ANY =
            new SuiteTimes(IterationTimes.ZERO, IterationTimes.ZERO, Duration.ZERO, Duration.ZERO, false);

    /** Returns a copy that prefers at least these times. */
    public SuiteTimes preferring(final IterationTimes times) {
        return new SuiteTimes(preferred.atLeast(times), required, expectedIteration, priming, isAlwaysPrimed);
    }

    /** Returns a copy with another minimum. */
    public SuiteTimes requiring(final IterationTimes times) {
        return new SuiteTimes(preferred, times, expectedIteration, priming, isAlwaysPrimed);
    }

    /** Returns a copy whose iterations are expected to take at least this long. */
    public SuiteTimes withIteration(final Duration time) {
        return new SuiteTimes(preferred, required, time, priming, isAlwaysPrimed);
    }

    /** Returns a copy with priming. */
    public SuiteTimes withPriming(final Duration time) {
        return new SuiteTimes(preferred, required, expectedIteration, time, false);
    }

    /** Returns a copy with priming that no choice of the warm-up skips. */
    public SuiteTimes withRequiredPriming(final Duration time) {
        return new SuiteTimes(preferred, required, expectedIteration, time, true);
    }
}
