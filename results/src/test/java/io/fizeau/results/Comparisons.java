package io.fizeau.results;

import io.fizeau.results.compare.MultiRunEvaluation;
import io.fizeau.results.run.Run;
import io.fizeau.results.run.RunChecks;
import java.util.Map;
import java.util.stream.Stream;

/** Compares runs as {@code fizeau compare} does. */
public final class Comparisons {
    private Comparisons() {}

    /** Makes each run a side that has the name of its folder. */
    public static MultiRunEvaluation of(final RunChecks checks, final Run... runs) {
        return MultiRunEvaluation.of(
                Stream.of(runs).map(run -> Map.entry(run.name(), run)).toList(), "", checks, false);
    }
}
