package io.fizeau.bench.agent;

import java.util.Collection;
import java.util.List;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.runner.IterationType;

/**
 * A JMH profiler that ends a lone fork as soon as JMH has sent its result, even if the benchmark has left threads running.
 * A short {@code jmh.shutdownTimeout} would instead halt the JVM without the shutdown hooks, in which JFR writes its
 * recording. Used by the fork's main thread.
 */
public final class ForkExit implements InternalProfiler {
    private int measuredCount;

    @Override
    public String getDescription() {
        return "ends the fork after its result";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {}

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        if (iteration.getType() == IterationType.MEASUREMENT && ++measuredCount == iteration.getCount()) {
            final Thread main = Thread.currentThread();
            // As a daemon, it would race with the JVM's own shutdown.
            new Thread(() -> exitAfter(main), "fizeau-exit").start();
        }
        return List.of();
    }

    /** After a failure, JMH's main thread does not return, but exits with its own status. */
    private static void exitAfter(final Thread main) {
        try {
            main.join();
            System.exit(0);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
