package io.fizeau.bench.coordinator.jar;

import io.fizeau.bench.agent.SliceGate;
import java.time.Duration;

/**
 * The settings of a row's forks. Immutable.
 *
 * @param warmUp the same for all variants, as are the measurement and the timeout.
 * @param timeout the time after which an iteration counts as hung.
 */
record JarFork(
        JarVariant variant, JarBenchmark benchmark, Iterations warmUp, Iterations measurement, Duration timeout) {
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
                new Iterations(measurement.dividedInto(sliceTime, 1).count() + 1, sliceTime),
                timeout);
    }
}
