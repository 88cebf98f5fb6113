package io.fizeau.results.stats;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The median and range of the values of several forks. All three are NaN if there are no values.
 *
 * @param count the number of forks with a value.
 * @param median for an even count, the mean of the middle two.
 * @param uncertainCount the number of uncertain values; they are included in the statistics.
 * @param isMedianUncertain whether an uncertain value contributes to the median.
 */
public record Summary(int count, double median, double min, double max, int uncertainCount, boolean isMedianUncertain) {
    /** Creates a summary without uncertain values. */
    public Summary(final int count, final double median, final double min, final double max) {
        this(count, median, min, max, 0, false);
    }

    /** Summarizes one value per fork, skipping non-finite values. */
    public static Summary of(final double... values) {
        return of(values, new boolean[values.length]);
    }

    /**
     * Summarizes one value per fork, skipping non-finite values.
     *
     * @param isUncertain whether the value at the same index is uncertain.
     */
    public static Summary of(final double[] values, final boolean[] isUncertain) {
        final int[] sorted = IntStream.range(0, values.length)
                .filter(i -> Double.isFinite(values[i]))
                .boxed()
                .sorted(Comparator.comparingDouble(i -> values[i]))
                .mapToInt(Integer::intValue)
                .toArray();
        final int n = sorted.length;
        if (n == 0) {
            return new Summary(0, Double.NaN, Double.NaN, Double.NaN);
        }
        final int lower = sorted[(n - 1) / 2];
        final int upper = sorted[n / 2];
        return new Summary(
                n,
                (values[lower] + values[upper]) / 2,
                values[sorted[0]],
                values[sorted[n - 1]],
                (int) Arrays.stream(sorted).filter(i -> isUncertain[i]).count(),
                isUncertain[lower] || isUncertain[upper]);
    }

    /** Returns whether at least one fork has a value. */
    public boolean isPresent() {
        return count > 0;
    }
}
