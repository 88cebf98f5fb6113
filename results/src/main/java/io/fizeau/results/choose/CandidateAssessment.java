package io.fizeau.results.choose;

/**
 * Whether a candidate meets the requirements, and why.
 *
 * @param detail the supporting values as display text; may be empty.
 */
record CandidateAssessment(AssessmentReason reason, String detail) {

    /** Returns the verdict that follows from the reason. */
    AssessmentVerdict verdict() {
        return reason.verdict();
    }
}
