package io.fizeau.results.stats;

import java.util.Arrays;

/**
 * The median, minimum and maximum of the values of several forks. All three are NaN if there are no values.
 *
 * @param count the number of forks with a value.
 * @param median the median; for an even count, the mean of the two middle values.
 */
public record Summary(int count, double median, double min, double max) {
    /** Summarizes one value per fork, skipping non-finite values. */
    public static Summary of(final double... values) {
        final double[] sorted =
                Arrays.stream(values).filter(Double::isFinite).sorted().toArray();
        final int n = sorted.length;
        return n == 0
                ? new Summary(0, Double.NaN, Double.NaN, Double.NaN)
                : new Summary(n, (sorted[(n - 1) / 2] + sorted[n / 2]) / 2, sorted[0], sorted[n - 1]);
    }

    /** Returns whether at least one fork has a value. */
    public boolean isPresent() {
        return count > 0;
    }
}
