package io.fizeau.validation;

import io.fizeau.results.validity.Finding;
import io.fizeau.results.validity.FindingKind;
import java.util.List;

/** Checks of the findings that the results module reports for a self-test's run. Stateless. */
final class FindingChecks {
    private FindingChecks() {}

    /**
     * Checks that a row of the run is invalid for the expected reason.
     *
     * @param checkName distinguishes the runs of a self-test.
     * @param note is added to the outcome; may be empty.
     */
    static SelfTestOutcome expectInvalid(
            final String selfTestName,
            final String checkName,
            final SelfTestResults results,
            final FindingKind expected,
            final String note) {
        // Self-tests skip the TCK, which invalidates every row.
        final List<Finding> reasons = results.findings()
                .filter(finding -> finding.invalidates() && !finding.kind().equals(FindingKind.TCK_NOT_RUN))
                .toList();
        final boolean isFound =
                reasons.stream().anyMatch(reason -> reason.kind().equals(expected));
        final String expectedText = "INVALID, " + expected;
        return SelfTestOutcome.categorical(
                selfTestName,
                checkName,
                expectedText,
                isFound ? expectedText : reasons.isEmpty() ? "no such reason" : "INVALID, other reasons",
                isFound,
                (note.isEmpty() ? "" : note + "; ")
                        + (reasons.isEmpty()
                                ? "the results give no reason"
                                : String.join(
                                        "; ",
                                        reasons.stream().map(Finding::text).toList())));
    }
}
