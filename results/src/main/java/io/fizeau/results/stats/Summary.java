package io.fizeau.results.stats;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/**
 * The middle and the range of the values of several forks.
 *
 * @param count how many forks have a value.
 * @param median the mean of the middle two for an even count; NaN without values.
 * @param min NaN without values.
 * @param max NaN without values.
 * @param uncertain how many of the forks have an uncertain value, which counts like any other.
 * @param isMedianUncertain whether the median is made of one.
 */
public record Summary(int count, double median, double min, double max, int uncertain, boolean isMedianUncertain) {
    /** A summary of values that are all certain. */
    public Summary(final int count, final double median, final double min, final double max) {
        this(count, median, min, max, 0, false);
    }

    /**
     * {@return their summary}
     *
     * @param values one per fork; what is not finite is left out.
     */
    public static Summary of(final double... values) {
        return of(values, new boolean[values.length]);
    }

    /**
     * {@return their summary}
     *
     * @param values one per fork; what is not finite is left out.
     * @param isUncertain for each value whether it is uncertain.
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

    /** {@return true if at least one fork has a value} */
    public boolean isPresent() {
        return count > 0;
    }
}
