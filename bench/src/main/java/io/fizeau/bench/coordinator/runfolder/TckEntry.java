package io.fizeau.bench.coordinator.runfolder;

import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * The TCK result of a transport in the run manifest.
 *
 * @param verdict {@code PASSED}, {@code FAILED}, {@code NOT_RUN} or {@code NOT_APPLICABLE}.
 * @param passed the number of passed tests.
 * @param failed the number of failed tests.
 * @param skipped the number of tests that do not apply.
 * @param detail the first failure, or the reason why the TCK did not run; otherwise empty.
 */
public record TckEntry(String verdict, int passed, int failed, int skipped, String detail) {
    /** The entry of a transport that ships with Fizeau, or whose server must get only the user's request. */
    public static final TckEntry NOT_APPLICABLE = new TckEntry("NOT_APPLICABLE", 0, 0, 0, "");

    /** Returns whether all applicable tests passed. */
    @JsonIgnore
    public boolean isPassed() {
        return verdict.equals("PASSED");
    }

    /** Returns a result with the verdict {@code NOT_RUN}. */
    public static TckEntry notRun(final String reason) {
        return new TckEntry("NOT_RUN", 0, 0, 0, reason);
    }
}
