package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.ProfileWindow;
import io.fizeau.bench.agent.SliceGate;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The settings of a row's forks. Immutable.
 *
 * @param warmUp the same for all variants, as are the measurement and the timeout.
 * @param declaredTimeout the time after which JMH interrupts an iteration, if the user set one.
 */
record JarFork(
        JarVariant variant,
        JarBenchmark benchmark,
        Iterations warmUp,
        Iterations measurement,
        Optional<Duration> declaredTimeout) {
    /** The time by which an iteration may exceed its planned duration. The first one includes the trial's setup. */
    private static final Duration TIMEOUT_MARGIN = Duration.ofMinutes(1);

    private static final Duration START_MARGIN = Duration.ofSeconds(10);

    /** Returns the time after which an iteration counts as hung. A benchmark may need JMH's interrupt to end an iteration. */
    Duration timeout() {
        final Duration margin = declaredTimeout
                .map(time -> time.multipliedBy(2).plus(START_MARGIN))
                .orElse(TIMEOUT_MARGIN);
        return Collections.max(List.of(warmUp.time(), measurement.time())).plus(margin);
    }

    /**
     * Returns the settings for time slices. The warm-up is sliced too, so that JMH's loop is compiled for short iterations.
     * The measurement has one more iteration, which {@link SliceGate} needs.
     */
    JarFork sliced() {
        final Duration sliceTime = measurement.sliceTime();
        return new JarFork(
                variant,
                benchmark,
                warmUp.dividedInto(sliceTime, SliceGate.MIN_WARM_UP_ITERATIONS),
                new Iterations(measurement.dividedInto(sliceTime, 1).count() + 1, sliceTime, measurement.batchSize()),
                declaredTimeout);
    }

    /** Returns the settings for a CPU profile. The measurement has one more iteration, which {@link ProfileWindow} needs. */
    JarFork profiled() {
        return new JarFork(
                variant,
                benchmark,
                warmUp,
                new Iterations(measurement.count() + 1, measurement.time(), measurement.batchSize()),
                declaredTimeout);
    }
}
