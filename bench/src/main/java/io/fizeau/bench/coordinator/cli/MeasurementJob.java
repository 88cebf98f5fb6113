package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.runner.RunLink;
import io.fizeau.bench.engine.GracefulShutdown;
import java.util.List;

/** A validated run or sweep that is ready to start. */
interface MeasurementJob {
    /** Returns the lines that describe the job: first its size and estimated duration, then any further details. */
    List<String> description();

    /** Returns the fork times for {@code --dry-run}; empty if the description states them. */
    List<String> forkDescription();

    /** Returns whether the results compare the variants with a baseline. */
    boolean hasBaseline();

    /** Runs the measurement and returns the exit status. The caller holds the JMH lock. */
    int measure(RunLink link, GracefulShutdown shutdown);
}
