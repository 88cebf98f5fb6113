package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.profile.ProfiledFork;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.core.error.TransportException;

/** Runs one profiled fork. */
public interface ForkProfiler {

    /**
     * Blocks until the fork has ended, and returns its profile.
     *
     * @param round the zero-based round.
     * @throws TransportException if the fork fails or returns no profile.
     */
    ProfiledFork profile(PlannedRow row, int round);
}
