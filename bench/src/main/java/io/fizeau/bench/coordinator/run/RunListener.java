package io.fizeau.bench.coordinator.run;

import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.engine.PlannedRow;
import io.fizeau.bench.engine.ProgressListener;
import io.fizeau.bench.engine.RunOutcome;
import java.util.List;
import org.openjdk.jmh.results.RunResult;

/** The client of a {@link Pipeline}, such as the command line. All methods are called by the thread of the run. */
public interface RunListener {
    /** Reports a plan that this process does not measure, because of a dry run or a Slurm job. */
    default void onPlan(final Plan plan, final List<PreparedVariant> variants) {}

    /**
     * Reports that this process holds the lock, and starts to measure.
     *
     * @return the display of the progress, which the pipeline closes.
     */
    ProgressListener onStart(Plan plan, List<PreparedVariant> variants);

    /** Receives the complete result of each successful fork of the rounds. */
    default void onResult(final PlannedRow row, final RunResult result) {}

    /** Reports that the run folder is final, except for its report. */
    default void onEnd(final RunFolder folder, final RunOutcome outcome) {}
}
