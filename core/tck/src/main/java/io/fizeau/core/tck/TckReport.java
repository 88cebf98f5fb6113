package io.fizeau.core.tck;

import java.util.List;

/**
 * The results of a TCK run.
 *
 * @param spec the transport's spec.
 * @param results one result per test and configuration, in completion order.
 */
public record TckReport(String spec, List<TckTestResult> results) {

    /** Stores an unmodifiable copy of the list. */
    public TckReport {
        results = List.copyOf(results);
    }

    /** Returns whether at least one test passed and none failed. */
    public boolean isPassed() {
        return count(TckTestStatus.FAILED) == 0 && count(TckTestStatus.PASSED) > 0;
    }

    /** Returns the number of results with the given status. */
    public int count(final TckTestStatus status) {
        return (int) results.stream()
                .filter(testResult -> testResult.status() == status)
                .count();
    }

    /** Returns the results with the given status, in completion order. */
    public List<TckTestResult> withStatus(final TckTestStatus status) {
        return results.stream()
                .filter(testResult -> testResult.status() == status)
                .toList();
    }
}
