package io.fizeau.results.compare;

import io.fizeau.results.run.Run;
import java.util.List;

/**
 * One side of a comparison: the runs that have one name.
 *
 * @param label the name in tables.
 * @param runs one or more runs of this side, made at different times.
 */
public record ComparisonSide(String label, List<Run> runs) {
    /** Copies the list. */
    public ComparisonSide {
        runs = List.copyOf(runs);
        if (runs.isEmpty()) {
            throw new IllegalArgumentException("side '" + label + "' has no run: at least one is needed");
        }
    }
}
