package io.fizeau.results.metric;

import io.fizeau.results.run.HostFields;
import io.fizeau.results.run.Notes;
import io.fizeau.results.run.Row;
import io.fizeau.results.run.Run;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.Metrics;

/**
 * The step of the clock that timed a run. A mean over many operations is finer than that step. A percentile or a single shot is
 * not: every fork can report the same multiple of it, and so suggest an exact ratio. Stateless.
 */
public final class ClockResolution {
    private ClockResolution() {}

    /** Returns the smallest step of a metric in nanoseconds; 0 if the clock does not limit it. */
    public static double ofMetric(final Run run, final Row row, final Metric metric) {
        final boolean isPercentile = !Double.isNaN(Metrics.percentOf(metric.id()));
        if (!isPercentile && !(row.mode().equals("ss") && metric.unit().equals("ns"))) {
            return 0;
        }
        final double stepNs = positiveOrOne(run.manifest().host().getOrDefault(HostFields.CLOCK_RESOLUTION, ""))
                / positiveOrOne(row.successfulForks().stream()
                        .map(fork -> fork.note(Notes.OPERATIONS_PER_INVOCATION))
                        .findFirst()
                        .orElse(""));
        // Histograms count whole nanoseconds.
        return isPercentile ? Math.max(1, stepNs) : stepNs;
    }

    private static double positiveOrOne(final String text) {
        return text.matches("[1-9]\\d{0,17}") ? Long.parseLong(text) : 1;
    }
}
