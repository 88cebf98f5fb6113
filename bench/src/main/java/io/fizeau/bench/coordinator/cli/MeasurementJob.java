package io.fizeau.bench.coordinator.cli;

import io.fizeau.bench.coordinator.runner.GracefulShutdown;
import io.fizeau.bench.coordinator.runner.RunLink;
import java.util.List;

/** A validated run or sweep that is ready to start. */
interface MeasurementJob {
    /** Returns the size and the estimated duration in one line, followed by what else the command does. */
    List<String> description();

    /** Returns whether the results compare the variants with a baseline. */
    boolean hasBaseline();

    /** Measures while no other JMH runs, and returns the exit status. */
    int measure(RunLink link, GracefulShutdown interruption);
}
