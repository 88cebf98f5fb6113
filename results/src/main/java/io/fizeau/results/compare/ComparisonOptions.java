package io.fizeau.results.compare;

import io.fizeau.results.run.ResultsException;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The user's options for a comparison.
 *
 * @param metrics the metric IDs; empty for the primary metrics of each suite.
 * @param threshold the equivalence margin of all metrics, as a fraction; empty for the default of each metric.
 */
public record ComparisonOptions(List<String> metrics, OptionalDouble threshold) {
    /** The primary metrics with their default thresholds. */
    public static final ComparisonOptions DEFAULT = new ComparisonOptions(List.of(), OptionalDouble.empty());

    /** Copies the list, and throws {@link ResultsException} if the threshold is out of range. */
    public ComparisonOptions {
        metrics = List.copyOf(metrics);
        if (threshold.stream().anyMatch(fraction -> !(fraction > 0 && fraction <= 1))) {
            throw new ResultsException(
                    "threshold " + threshold.getAsDouble() + " must be greater than 0 and at most 1 (100 %)");
        }
    }
}
