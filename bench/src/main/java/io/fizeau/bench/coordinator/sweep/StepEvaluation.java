package io.fizeau.bench.coordinator.sweep;

/**
 * The evaluation of one sweep step.
 *
 * @param outcome whether the rate was sustained.
 * @param reason a short reason for a failed or inconclusive step; empty for a pass.
 * @param isGeneratorLimited whether the schedule lag of the load generator caused the failure.
 */
record StepEvaluation(StepOutcome outcome, String reason, boolean isGeneratorLimited) {
    StepEvaluation(final StepOutcome outcome, final String reason) {
        this(outcome, reason, false);
    }
}
