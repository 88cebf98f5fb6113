package io.fizeau.results.run;

import io.fizeau.results.document.NumberParser;
import java.util.List;

/**
 * The options that decide a run's verdicts and exit status. The manifest stores them, so that every later command judges the
 * run in the same way. Immutable.
 *
 * @param metrics the IDs of the compared metrics; empty for the primary metrics of each suite.
 * @param threshold the equivalence margin of all metrics, as a fraction of at most 1; 0 for the default of each metric.
 * @param failOnRegression whether the regression gate decides the exit status.
 * @param strict whether an invalid row fails the run.
 */
public record RunChecks(List<String> metrics, double threshold, boolean failOnRegression, boolean strict) {
    /** The primary metrics with their default thresholds, and no gate. */
    public static final RunChecks DEFAULT = new RunChecks(List.of(), 0, false, false);

    /** Copies the list, and throws {@link ResultsException} if the threshold is out of range. */
    public RunChecks {
        metrics = List.copyOf(metrics);
        if (!(threshold >= 0 && threshold <= 1)) {
            throw new ResultsException("threshold " + threshold + " must be greater than 0 and at most 1 (100 %)");
        }
    }

    /**
     * Parses the value of {@code --threshold}, and returns it as a fraction.
     *
     * @throws ResultsException if it is malformed or out of range.
     */
    public static double parseThreshold(final String text) {
        final double percent = NumberParser.percent(text);
        if (!(percent > 0 && percent <= 100)) {
            throw new ResultsException("--threshold " + text
                    + " is not allowed: it takes more than 0% and at most 100%, with the percent sign");
        }
        return percent / 100;
    }
}
