package io.fizeau.bench.common.profile;

import java.io.IOException;
import java.time.Duration;
import java.util.function.LongUnaryOperator;

/** A running sampling profiler that writes a JFR file. Used by one thread at a time. */
interface StackSampler {
    /** The requested time between two samples of a thread. */
    Duration INTERVAL = Duration.ofMillis(1);

    /** Returns the profiler's name for the report. */
    String name();

    /** Stops sampling and completes the file. Returns the conversion from its ticks to {@link System#nanoTime()}. */
    LongUnaryOperator stop() throws IOException;
}
