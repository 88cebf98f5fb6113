package io.fizeau.results.choose;

/**
 * Whether a candidate meets the requirements, and why.
 *
 * @param detail the values behind the reason, for people; may be empty.
 */
public record Assessment(Reason reason, String detail) {
    /** The result, in ranking order. */
    public enum Verdict {
        /** Every fork reached the rate and met all limits. */
        MEETS,
        /** The measurements do not decide. */
        UNKNOWN,
        /** The candidate lacks a capability, or every fork missed the rate or a limit. */
        FAILS
    }

    /** The cause of a verdict. JSON and CSV expose its name. */
    public enum Reason {
        /** All requirements are met. */
        MET(Verdict.MEETS, ""),
        /** No row has a scenario that decides. */
        NOT_MEASURED(Verdict.UNKNOWN, "not measured"),
        /** The row is invalid. */
        INVALID(Verdict.UNKNOWN, "invalid"),
        /** The variation between forks is unknown. */
        TOO_FEW_FORKS(Verdict.UNKNOWN, "too few forks"),
        /** A percentile has too few samples or too much schedule lag, or the row lacks the metric. */
        UNCERTAIN(Verdict.UNKNOWN, "uncertain"),
        /** Only some forks met the requirements. */
        FORKS_DISAGREE(Verdict.UNKNOWN, "forks disagree"),
        /** One row meets the requirements, and another that is no more demanding fails. */
        ROWS_DISAGREE(Verdict.UNKNOWN, "rows disagree"),
        /** The transport lacks a required guarantee. */
        MISSING_GUARANTEE(Verdict.FAILS, "missing guarantee"),
        /** The transport does not accept messages of this size. */
        MESSAGE_TOO_LONG(Verdict.FAILS, "message too long"),
        /** The bandwidth is too low, even with the compression of the transport. */
        LINK_TOO_SLOW(Verdict.FAILS, "link too slow"),
        /** The transport cannot run on the host. */
        UNAVAILABLE(Verdict.FAILS, "unavailable"),
        /** No fork reached the rate. */
        RATE_NOT_REACHED(Verdict.FAILS, "rate not reached"),
        /** Every fork exceeded a limit. */
        LIMIT_EXCEEDED(Verdict.FAILS, "limit exceeded");

        private final Verdict verdict;
        private final String label;

        Reason(final Verdict verdict, final String label) {
            this.verdict = verdict;
            this.label = label;
        }

        String label() {
            return label;
        }
    }

    /** Returns the verdict that follows from the reason. */
    public Verdict verdict() {
        return reason.verdict;
    }
}
