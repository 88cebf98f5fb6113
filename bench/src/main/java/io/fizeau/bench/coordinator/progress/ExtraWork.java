package io.fizeau.bench.coordinator.progress;

import java.time.Duration;

/**
 * What a command does besides its rounds. Immutable.
 *
 * @param checkTime the estimated time of the conformance tests before the first fork.
 * @param profiledForks the number of profiled forks of each row.
 * @param trialForks the number of forks in one trial of {@code --why}; 0 without trials.
 * @param maxTrials the maximum number of trials of a row.
 */
public record ExtraWork(Duration checkTime, int profiledForks, int trialForks, int maxTrials) {
    /** Only rounds. */
    public static final ExtraWork NONE = new ExtraWork(Duration.ZERO, 0, 0, 0);
}
