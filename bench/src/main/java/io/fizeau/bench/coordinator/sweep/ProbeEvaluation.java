package io.fizeau.bench.coordinator.sweep;

/**
 * The evaluation of one sweep probe.
 *
 * @param outcome whether the rate was sustained.
 * @param reason a short reason for a failed or inconclusive probe; empty for a pass.
 * @param isRateAchieved whether the offered rate was achieved; if not, the latencies are those of an unbounded queue.
 * @param isGeneratorLimited whether the schedule lag of the load generator caused the failure.
 */
record ProbeEvaluation(ProbeOutcome outcome, String reason, boolean isRateAchieved, boolean isGeneratorLimited) {
    ProbeEvaluation(final ProbeOutcome outcome, final String reason, final boolean isRateAchieved) {
        this(outcome, reason, isRateAchieved, false);
    }
}
