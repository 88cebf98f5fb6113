package io.fizeau.bench.coordinator.plan;

import io.fizeau.bench.coordinator.experiment.Experiment;
import io.fizeau.bench.coordinator.experiment.ExperimentException;
import io.fizeau.bench.coordinator.experiment.PlannedVariant;
import io.fizeau.core.error.TransportException;

/** The benchmarks from which an experiment selects: Fizeau's suites, or those of a jar. */
public interface RowCatalog {
    /**
     * Expands an experiment into at least one row.
     *
     * @implSpec Starts no process, and returns the same rows for the same arguments.
     * @throws ExperimentException or {@link TransportException} if a name is unknown, or an option would have no effect.
     */
    RowPlan plan(Experiment experiment, RoundPolicy policy, HostCapabilities host);

    /** Returns the spec that a variant sets, without its server options; empty if it sets none. */
    default String client(final PlannedVariant variant) {
        return variant.transport();
    }
}
