package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.common.settings.LaunchSettings;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * The settings of one invocation, which are not part of the experiment and are not stored with it. Immutable.
 *
 * @param outputDirectory the parent of the run folder.
 * @param isDryRun whether to stop after planning.
 * @param shouldWait whether to wait for another measurement on this machine, instead of failing.
 * @param dispatch what the coordinator of a multi-host run or a Slurm job passed to this process.
 */
public record RunContext(
        LaunchSettings settings,
        Path outputDirectory,
        boolean isDryRun,
        boolean shouldWait,
        DispatchSettings dispatch) {
    private static final int LOG_INTERVAL_SECONDS = 30;

    /** Returns the destination of user-facing output. */
    public PrintStream out() {
        return settings.terminal().out();
    }

    /** Returns the cache of the jars that were built from git revisions. */
    public Path revisionCache() {
        return settings.cacheDirectory().resolve("against");
    }

    /** Runs a task while holding the machine-wide {@link JmhLock}, and returns its result. */
    public <T> T withLock(final Supplier<T> task) {
        return JmhLock.withLock(shouldWait ? this::showWaiting : null, task);
    }

    /** Shows for how many seconds this run has waited for that lock. */
    public void showWaiting(final long seconds) {
        settings.terminal().showElapsed("waiting for another measurement to end", seconds, LOG_INTERVAL_SECONDS);
    }
}
