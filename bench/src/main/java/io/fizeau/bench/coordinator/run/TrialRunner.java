package io.fizeau.bench.coordinator.run;

import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.PlannedRow;
import java.util.List;
import java.util.Optional;

/** The pipeline, as {@link RemedyTrials} uses it. */
interface TrialRunner {
    /**
     * Measures a trial, and returns its folder; empty if it was interrupted.
     *
     * @param queue the row of this trial, and of each that may follow.
     */
    Optional<RunFolder> run(Plan trial, String title, List<PlannedRow> queue);
}
