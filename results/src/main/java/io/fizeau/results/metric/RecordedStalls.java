package io.fizeau.results.metric;

import io.fizeau.results.run.ForkResult;
import io.fizeau.results.run.Row;

/** Reads the {@link StallMetrics} of stored forks. Stateless. */
public final class RecordedStalls {
    private RecordedStalls() {}

    /** Returns the {@link StallMetrics#FRACTION} of a fork, or NaN if it recorded no stalls. */
    public static double fraction(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, StallMetrics.FRACTION);
    }

    /** Returns whether any successful fork of the row recorded stalls. */
    public static boolean isRecorded(final Row row) {
        return ForkMetrics.summarize(row, RecordedStalls::fraction).isPresent();
    }

    /** Returns the longest stall of a fork in nanoseconds, or NaN if it recorded no stalls. */
    public static double maxStallNs(final ForkResult fork) {
        return ForkMetrics.mergedSecondary(fork, StallMetrics.MAX);
    }
}
