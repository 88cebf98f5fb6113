package io.fizeau.bench.coordinator.progress;

import java.time.Duration;

/**
 * What a command does besides its rounds. Immutable.
 *
 * @param checkTime the estimated time of the conformance tests before the first fork.
 * @param profiledForks the number of profiled forks of each row.
 * @param interventionForks the number of forks in one intervention of {@code --why}; 0 without interventions.
 * @param maxInterventions the maximum number of interventions of a row.
 */
public record ExtraWork(Duration checkTime, int profiledForks, int interventionForks, int maxInterventions) {
    /** Only rounds. */
    public static final ExtraWork NONE = new ExtraWork(Duration.ZERO, 0, 0, 0);
}
