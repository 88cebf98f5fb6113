package io.fizeau.bench.coordinator.run;

import io.fizeau.bench.coordinator.plan.Plan;
import io.fizeau.bench.coordinator.runfolder.RunFolder;
import io.fizeau.bench.engine.PlannedRow;
import java.util.List;
import java.util.Optional;

/** The pipeline, as {@link Interventions} uses it. */
interface InterventionRunner {
    /**
     * Measures an intervention, and returns its folder; empty if it was interrupted.
     *
     * @param queue the row of this intervention, and of each that may follow.
     */
    Optional<RunFolder> run(Plan intervention, String title, List<PlannedRow> queue);
}
