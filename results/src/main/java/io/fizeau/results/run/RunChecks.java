package io.fizeau.results.run;

import io.fizeau.results.document.NumberParser;
import java.util.List;

/**
 * The options that decide a run's verdicts and exit status. The manifest stores them, so that every later command judges the
 * run in the same way. Immutable.
 *
 * @param metrics the values of {@code --metric}: the IDs of metrics, and the directions of auxiliary counters, such as
 *     {@code pollsMade=higher}.
 * @param threshold the gate's threshold or else the equivalence margin, as a fraction of at most 1; 0 for the defaults.
 * @param failOnRegression whether the regression gate decides the exit status.
 * @param strict whether an invalid row fails the run.
 */
public record RunChecks(List<String> metrics, double threshold, boolean failOnRegression, boolean strict) {
    /** The primary metrics with their default thresholds, and no gate. */
    public static final RunChecks DEFAULT = new RunChecks(List.of(), 0, false, false);

    /** What can follow a counter's name and an equals sign. */
    public static final List<String> COUNTER_DIRECTIONS = List.of("higher", "lower", "ignore");

    /** What a shared host can exclude within minutes; see {@code docs/decisions/0038-the-gate-fails-closed.md}. */
    private static final double DEFAULT_GATE_THRESHOLD = 0.10;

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

    /** Returns the IDs that replace the primary metrics; empty if none do. */
    public List<String> selectedMetrics() {
        return metrics.stream().filter(id -> !id.contains("=")).toList();
    }

    /** Returns one of {@link #COUNTER_DIRECTIONS}; empty if the user gave none for this counter. */
    public String counterDirection(final String name) {
        return COUNTER_DIRECTIONS.stream()
                .filter(word -> metrics.contains(name + '=' + word))
                .findFirst()
                .orElse("");
    }

    /** Returns the regression beyond which the gate fails, and which it must exclude to pass, as a fraction. */
    public double gateThreshold() {
        return threshold > 0 ? threshold : DEFAULT_GATE_THRESHOLD;
    }

    /** Returns the equivalence margin of a metric. A slowdown that a gate tolerates is still a slowdown. */
    public double margin(final double defaultMargin) {
        if (failOnRegression) {
            return Math.min(defaultMargin, gateThreshold());
        }
        return threshold > 0 ? threshold : defaultMargin;
    }
}
