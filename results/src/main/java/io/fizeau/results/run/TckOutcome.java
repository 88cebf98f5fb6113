package io.fizeau.results.run;

/**
 * The TCK result of a transport.
 *
 * @param verdict {@code PASSED}, {@code FAILED}, {@code NOT_RUN} or {@code NOT_APPLICABLE}.
 * @param passed the number of passed tests.
 * @param failed the number of failed tests.
 * @param skipped the number of tests that do not apply.
 * @param detail the first failure, the reason why the TCK did not run, or a warning; may be empty.
 */
public record TckOutcome(String verdict, int passed, int failed, int skipped, String detail) {
    /** The result of a transport that ships with Fizeau, or whose server must get only the user's request. */
    public static final TckOutcome NOT_APPLICABLE = new TckOutcome("NOT_APPLICABLE", 0, 0, 0, "");

    /** Returns a result with the verdict {@code NOT_RUN}. */
    public static TckOutcome notRun(final String reason) {
        return new TckOutcome("NOT_RUN", 0, 0, 0, reason);
    }

    /** Returns whether all applicable tests passed. */
    public boolean hasPassed() {
        return verdict.equals("PASSED");
    }
}
