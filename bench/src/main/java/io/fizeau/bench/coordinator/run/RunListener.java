package io.fizeau.bench.coordinator.run;

import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.progress.EtaEstimator;
import io.fizeau.bench.coordinator.source.PreparedVariant;
import io.fizeau.bench.engine.ProgressListener;
import java.util.List;

/** The client of a {@link Pipeline}, such as the command line. All methods are called by the thread of the run. */
public interface RunListener {
    /** Reports a plan that this process does not measure, because of a dry run or a Slurm job. */
    default void onPlan(final Plan plan, final List<PreparedVariant> variants, final EtaEstimator eta) {}

    /**
     * Reports that this process holds the lock, and starts to measure.
     *
     * @return the display of the progress, which the pipeline closes.
     */
    ProgressListener onStart(Plan plan, List<PreparedVariant> variants, EtaEstimator eta);

    /** Called after the results of a run are printed. */
    default void onReport(final Plan plan) {}
}
