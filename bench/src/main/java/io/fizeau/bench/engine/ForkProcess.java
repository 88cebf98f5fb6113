package io.fizeau.bench.engine;

import java.time.Duration;

/** The operating system processes of one JMH fork, as a {@link SlicedFork} controls them. Used by one thread. */
public interface ForkProcess extends AutoCloseable {
    /** Returns the processes, in the order in which to resume them. */
    ProcessTree processes();

    /** Blocks until JMH has finished or the timeout has expired, and returns whether it has finished. */
    boolean awaitExit(Duration timeout);

    /** Returns whether this process is still reading the results that the fork sent before it reported the given iteration. */
    default boolean isReceivingResults(final long iterationCount) {
        return false;
    }

    /** Returns the outcome after {@link #close()}. Call it once. */
    ForkOutcome outcome();

    /** Terminates the remaining processes, whether running or stopped. */
    @Override
    void close();
}
