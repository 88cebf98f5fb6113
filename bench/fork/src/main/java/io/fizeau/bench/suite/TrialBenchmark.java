package io.fizeau.bench.suite;

import io.fizeau.bench.fork.fixture.Trial;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.IterationParams;

/**
 * Base class for benchmarks whose client and server are managed by a {@link Trial}. A subclass must set
 * {@link #trial} before the first iteration.
 *
 * @param <T> the trial type.
 */
@State(Scope.Thread)
public abstract class TrialBenchmark<T extends Trial> extends ClientServerBenchmark {
    /** The trial of this fork. */
    public T trial;

    /** Resets the counters. */
    @Setup(Level.Iteration)
    public void beginIteration(final IterationParams iteration) {
        trial.onIteration(iteration);
        trial.beginIteration();
    }

    /**
     * Waits for in-flight messages. Fails if either side received an invalid message, or a reliable transport lost
     * one.
     */
    @TearDown(Level.Iteration)
    public void endIteration() {
        trial.endIteration();
    }

    /** Verifies the full payload of a few messages again, then closes client and server. */
    @TearDown(Level.Trial)
    public void close() {
        trial.close();
    }
}
