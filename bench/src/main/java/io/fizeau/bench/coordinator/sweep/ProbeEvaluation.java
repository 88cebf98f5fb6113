package io.fizeau.bench.coordinator.sweep;

/**
 * The evaluation of one sweep probe.
 *
 * @param outcome whether the rate was sustained.
 * @param reason a short reason for a failed or inconclusive probe; empty for a pass.
 * @param isGeneratorLimited whether the schedule lag of the load generator caused the failure.
 */
record ProbeEvaluation(ProbeOutcome outcome, String reason, boolean isGeneratorLimited) {
    ProbeEvaluation(final ProbeOutcome outcome, final String reason) {
        this(outcome, reason, false);
    }
}
