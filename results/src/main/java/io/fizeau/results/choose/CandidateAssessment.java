package io.fizeau.results.choose;

/**
 * Whether a candidate meets the requirements, and why.
 *
 * @param detail the supporting values as display text; may be empty.
 */
public record CandidateAssessment(AssessmentReason reason, String detail) {

    /** Returns the verdict that follows from the reason. */
    public AssessmentVerdict verdict() {
        return reason.verdict;
    }
}
