package io.fizeau.results.stats;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The median, minimum and maximum of the values of several forks. All three are NaN if there are no values.
 *
 * @param count the number of forks with a value.
 * @param median the median; for an even count, the mean of the two middle values.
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
        final int[] sortedIndexes = IntStream.range(0, values.length)
                .filter(i -> Double.isFinite(values[i]))
                .boxed()
                .sorted(Comparator.comparingDouble(i -> values[i]))
                .mapToInt(Integer::intValue)
                .toArray();
        final int n = sortedIndexes.length;
        if (n == 0) {
            return new Summary(0, Double.NaN, Double.NaN, Double.NaN);
        }
        final int lowerMiddleIndex = sortedIndexes[(n - 1) / 2];
        final int upperMiddleIndex = sortedIndexes[n / 2];
        return new Summary(
                n,
                (values[lowerMiddleIndex] + values[upperMiddleIndex]) / 2,
                values[sortedIndexes[0]],
                values[sortedIndexes[n - 1]],
                (int) Arrays.stream(sortedIndexes).filter(i -> isUncertain[i]).count(),
                isUncertain[lowerMiddleIndex] || isUncertain[upperMiddleIndex]);
    }

    /** Returns whether at least one fork has a value. */
    public boolean isPresent() {
        return count > 0;
    }
}
