package io.fizeau.bench.coordinator.sweep;

/**
 * The evaluation of one sweep step.
 *
 * @param outcome whether the rate was sustained.
 * @param reason a short reason for a failed or inconclusive step; empty for a pass.
 * @param isGeneratorLimited whether the load generator or the link emulator caused the failure.
 * @param isSaturated whether the rate is beyond the capacity.
 */
record StepEvaluation(StepOutcome outcome, String reason, boolean isGeneratorLimited, boolean isSaturated) {
    StepEvaluation(final StepOutcome outcome, final String reason) {
        this(outcome, reason, false, false);
    }

    static StepEvaluation saturated(final String evidence) {
        return new StepEvaluation(StepOutcome.FAIL, "saturated: " + evidence, false, true);
    }
}
