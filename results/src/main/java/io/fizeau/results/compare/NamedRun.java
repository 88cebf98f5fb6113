package io.fizeau.results.compare;

import io.fizeau.results.run.Run;

/**
 * One run of a {@link MultiRunEvaluation}. The names may contain untrusted text.
 *
 * @param name the display name, which no other run has.
 * @param side the label of the run's side.
 * @param evaluation the comparisons within the run.
 */
public record NamedRun(String name, String side, RunEvaluation evaluation) {
    /** Returns the evaluated run. */
    public Run run() {
        return evaluation.run();
    }
}
