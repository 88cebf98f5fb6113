package io.fizeau.bench.coordinator.source;

import io.fizeau.bench.coordinator.plan.ForkPlan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.runfolder.RunMetadata;
import io.fizeau.bench.engine.ForkLauncher;
import io.fizeau.bench.engine.ForkOutcome;
import io.fizeau.bench.engine.GracefulShutdown;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import java.util.Map;
import java.util.Optional;

/** The resources of a plan's forks on this host, such as the emulated link. Used by one thread. */
public interface Testbed extends AutoCloseable {
    /** Returns the content of the manifest. Blocks while it runs the TCK, unless shutdown is requested. */
    RunMetadata collectMetadata(ProgressListener progress, GracefulShutdown shutdown);

    /** Returns the launcher of each variant, by name. They are closed with this testbed. */
    Map<String, ? extends ForkLauncher> launchers(RunFolder folder, ProgressListener progress);

    /** Returns the launcher of the profiled forks. */
    ForkProfiler profiler(RunFolder folder);

    /**
     * Runs one step of a sweep, as {@link ForkLauncher#run} runs a planned fork. Its files last until the next step. Only a source of open loops implements this.
     *
     * @param row a planned row with another rate.
     * @param fork the options of the planned row, with the step's measurement time.
     */
    default ForkOutcome runStep(final RunFolder folder, final PlannedRow row, final ForkPlan fork, final int round) {
        throw new UnsupportedOperationException("this source has no rate to sweep");
    }

    /** Returns the fork of a planned row in a zero-based round, which the caller closes; empty if every step needs a fresh fork. */
    default Optional<WarmSearch> warmSearch(final RunFolder folder, final PlannedRow row, final int round) {
        return Optional.empty();
    }

    @Override
    default void close() {}
}
