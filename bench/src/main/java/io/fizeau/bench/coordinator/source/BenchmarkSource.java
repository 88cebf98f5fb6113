package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.plan.RowCatalog;
import io.fizeau.core.error.TransportException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Where the rows and the launchers of a run come from: Fizeau's suites, or a user's JMH jar. An instance serves one experiment,
 * whose plug-ins, builds and JDKs it has located. Each {@link Plan} that it receives must come from its own catalog. Invalid input
 * causes an {@link ExperimentException} or a {@link TransportException}. Used by one thread.
 */
public interface BenchmarkSource extends AutoCloseable {
    /** Returns the entries that this JVM's class path lacks to list the benchmarks. If there are any, call only {@link #close}. */
    default List<Path> missingClassPath() {
        return List.of();
    }

    /** Returns the experiment with located variants in place of {@code against}, and with the defaults of its plug-ins. */
    Experiment experiment();

    /** Returns the benchmarks. Call it once: it blocks while it reads a workload, or builds and lists a jar. */
    RowCatalog catalog();

    /**
     * Checks that the forks can start, which starts JVMs. Except in a dry run, it also builds what they still need.
     *
     * @return one element for each variant.
     */
    List<PreparedVariant> prepare(Plan plan);

    /**
     * Returns a prepared plan without the rows that need no measurement, which may be all. It may run benchmarks briefly, under
     * the lock.
     */
    default Plan select(final Plan plan) {
        return plan;
    }

    /** Returns the estimated time of the conformance tests that the prepared plan needs on this host. */
    default Duration checkTime() {
        return Duration.ZERO;
    }

    /** Returns the experiment that repeats a plan later and from any directory: with commit hashes and absolute paths. */
    Experiment repeatable(Plan plan);

    /** Acquires what the forks of a prepared plan need on this host. The caller holds the lock, and closes the testbed. */
    Testbed open(Plan plan);

    /**
     * Runs a prepared plan on its {@code hosts}, fetches the run folder, and returns the exit status. Only a source whose
     * experiments have that key implements this.
     *
     * @param storedYaml the experiment that the run folder stores.
     */
    default int runOnHosts(final Plan plan, final String storedYaml) {
        throw new UnsupportedOperationException("this source has no server to run on another host");
    }

    @Override
    default void close() {}
}
