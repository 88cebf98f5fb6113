package io.fizeau.results.run;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Map;

/**
 * The options that decide a run's verdicts and exit status. The manifest stores them, so that every later command judges the
 * run in the same way. Immutable.
 *
 * @param metrics the values of {@code --metric}: the IDs of metrics, and the directions of auxiliary counters, such as
 *     {@code pollsMade=higher}.
 * @param thresholds the gate's thresholds, or else the equivalence margins.
 * @param failOnRegression whether the regression gate decides the exit status.
 * @param strict whether an invalid row fails the run.
 */
public record RunChecks(
        List<String> metrics, @JsonUnwrapped Thresholds thresholds, boolean failOnRegression, boolean strict) {
    /** The primary metrics with their default thresholds, and no gate. */
    public static final RunChecks DEFAULT = new RunChecks(List.of(), 0, false, false);

    /** What can follow a counter's name and an equals sign. */
    public static final List<String> COUNTER_DIRECTIONS = List.of("higher", "lower", "ignore");

    /** What a shared host can exclude within minutes; see {@code docs/regression-gate.md}. */
    private static final double DEFAULT_GATE_THRESHOLD = 0.10;

    /** Copies the list. */
    public RunChecks {
        metrics = List.copyOf(metrics);
    }

    /** Creates checks with one threshold for all benchmarks: a fraction, or 0 for the defaults. */
    public RunChecks(
            final List<String> metrics, final double threshold, final boolean failOnRegression, final boolean strict) {
        this(metrics, new Thresholds(threshold, Map.of()), failOnRegression, strict);
    }

    /** Returns the checks of one row, with the threshold of its benchmark. */
    public RunChecks of(final RowKey row) {
        return new RunChecks(metrics, thresholds.of(row.benchmark()), failOnRegression, strict);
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
        return thresholds.threshold() > 0 ? thresholds.threshold() : DEFAULT_GATE_THRESHOLD;
    }

    /** Returns the equivalence margin of a metric. A slowdown that a gate tolerates is still a slowdown. */
    public double margin(final double defaultMargin) {
        if (failOnRegression) {
            return Math.min(defaultMargin, gateThreshold());
        }
        return thresholds.threshold() > 0 ? thresholds.threshold() : defaultMargin;
    }
}
