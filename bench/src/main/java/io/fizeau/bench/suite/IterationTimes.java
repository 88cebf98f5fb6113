package io.fizeau.bench.suite;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** The durations of a fork's warm-up, and of each of its measurement iterations. Immutable. */
public record IterationTimes(Duration warmUp, Duration measurement) {
    /** No time. */
    public static final IterationTimes ZERO = new IterationTimes(Duration.ZERO, Duration.ZERO);

    /** Returns the longer warm-up and the longer measurement of the two. */
    public IterationTimes atLeast(final IterationTimes other) {
        return new IterationTimes(
                Collections.max(List.of(warmUp, other.warmUp)),
                Collections.max(List.of(measurement, other.measurement)));
    }
}
