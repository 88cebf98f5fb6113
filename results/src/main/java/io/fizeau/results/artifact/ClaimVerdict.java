package io.fizeau.results.artifact;

/** Whether a claim of the docs still holds. */
enum ClaimVerdict {
    /** The confidence interval lies entirely within the claimed bounds. */
    HOLDS("HOLDS"),
    /** The confidence interval lies entirely outside the bounds, or the quote, run or row is missing. */
    BROKEN("BROKEN"),
    /** The confidence interval spans a bound, or the row is invalid. */
    INCONCLUSIVE("INCONCLUSIVE"),
    /** No reference run can verify the claim. */
    RECORDED("recorded");

    private final String label;

    ClaimVerdict(final String label) {
        this.label = label;
    }

    @Override
    public String toString() {
        return label;
    }
}
