package io.fizeau.results.choose;

/** The reason for the {@link AssessmentVerdict} on a transport. JSON and CSV expose its name. */
enum AssessmentReason {
    /** All requirements are met. */
    MET(AssessmentVerdict.MEETS, ""),
    /** No measured scenario is comparable with the requirements. */
    NOT_MEASURED(AssessmentVerdict.UNKNOWN, "not measured"),
    /** The row is invalid. */
    INVALID(AssessmentVerdict.UNKNOWN, "invalid"),
    /** The variation between forks is unknown. */
    TOO_FEW_FORKS(AssessmentVerdict.UNKNOWN, "too few forks"),
    /** A percentile has too few samples or too much schedule lag, or the row lacks the metric. */
    UNCERTAIN(AssessmentVerdict.UNKNOWN, "uncertain"),
    /** Only some forks met the requirements. */
    FORKS_DISAGREE(AssessmentVerdict.UNKNOWN, "forks disagree"),
    /** One row meets the requirements, but a row with the same or a less demanding scenario fails them. */
    ROWS_DISAGREE(AssessmentVerdict.UNKNOWN, "rows disagree"),
    /** The transport lacks a required guarantee. */
    MISSING_GUARANTEE(AssessmentVerdict.FAILS, "missing guarantee"),
    /** The transport does not accept messages of this size. */
    MESSAGE_TOO_LONG(AssessmentVerdict.FAILS, "message too long"),
    /** The link bandwidth is below the required rate, even after compression. */
    LINK_TOO_SLOW(AssessmentVerdict.FAILS, "link too slow"),
    /** The transport cannot run on the host. */
    UNAVAILABLE(AssessmentVerdict.FAILS, "unavailable"),
    /** No fork reached the rate. */
    RATE_NOT_REACHED(AssessmentVerdict.FAILS, "rate not reached"),
    /** Every fork exceeded a limit. */
    LIMIT_EXCEEDED(AssessmentVerdict.FAILS, "limit exceeded");

    private final AssessmentVerdict verdict;
    private final String label;

    AssessmentReason(final AssessmentVerdict verdict, final String label) {
        this.verdict = verdict;
        this.label = label;
    }

    AssessmentVerdict verdict() {
        return verdict;
    }

    String label() {
        return label;
    }
}
