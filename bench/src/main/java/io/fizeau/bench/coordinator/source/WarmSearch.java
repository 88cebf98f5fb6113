package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.PlannedRow;
import java.util.Optional;

/** Measures the steps of one row of a sweep with a client and a server that stay warm. Used by one thread. */
public interface WarmSearch extends AutoCloseable {
    /** Runs a step as {@link Testbed#runStep} does. Starts the processes first if none are running. */
    ForkOutcome runStep(PlannedRow row, ForkPlan fork);

    /** Lets the processes verify their messages and exit. Returns the outcome only if that fails. */
    Optional<ForkOutcome> finish();

    /** Terminates the processes. */
    @Override
    void close();
}
