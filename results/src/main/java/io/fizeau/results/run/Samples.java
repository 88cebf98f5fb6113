package io.fizeau.results.run;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.HdrHistogram.Histogram;

/**
 * An immutable histogram of values and counts, like JMH's {@code rawDataHistogram} in SampleTime mode.
 *
 * <p>JMH stores samples with a relative error below 0.1%; otherwise the percentiles are exact.
 */
public final class Samples {
    /** The empty histogram. */
    public static final Samples NONE = new Samples(new double[0], new long[0]);

    private final double[] values;
    private final long[] cumulativeCounts;

    private Samples(final double[] values, final long[] cumulativeCounts) {
        this.values = values;
        this.cumulativeCounts = cumulativeCounts;
    }

    /**
     * A single-use builder that avoids sorting if values arrive in ascending order, as JMH writes them. Not
     * thread-safe.
     */
    static final class Builder {
        private static final int INITIAL_CAPACITY = 1024;

        private double[] values = new double[INITIAL_CAPACITY];
        private long[] counts = new long[INITIAL_CAPACITY];
        private int size;
        private boolean isAscending = true;

        /** Adds a value. NaN and counts below 1 are ignored. */
        void add(final double value, final long count) {
            if (Double.isNaN(value) || count < 1) {
                return;
            }
            if (size == values.length) {
                values = Arrays.copyOf(values, 2 * size);
                counts = Arrays.copyOf(counts, 2 * size);
            }
            isAscending &= size == 0 || values[size - 1] < value;
            values[size] = value;
            counts[size++] = count;
        }

        Samples build() {
            if (!isAscending) {
                final TreeMap<Double, Long> sorted = new TreeMap<>();
                for (int i = 0; i < size; i++) {
                    sorted.merge(values[i], counts[i], Long::sum);
                }
                size = 0;
                isAscending = true;
                sorted.forEach(this::add);
            }
            for (int i = 1; i < size; i++) {
                counts[i] += counts[i - 1];
            }
            return new Samples(Arrays.copyOf(values, size), Arrays.copyOf(counts, size));
        }
    }

    /** Returns a single sample. */
    public static Samples of(final double value) {
        return new Samples(new double[] {value}, new long[] {1});
    }

    /** Copies a histogram. As in its own percentiles, a bucket stands for its highest value. */
    public static Samples of(final Histogram histogram) {
        final Builder builder = new Builder();
        // The histogram's own iterator also computes percentiles, which made it the largest cost of reading a run.
        final long max = histogram.getMaxValue();
        for (long value = histogram.getMinValue(); value >= 0 && value <= max; ) {
            final long highest = histogram.highestEquivalentValue(value);
            builder.add((double) highest, histogram.getCountAtValue(value));
            value = highest + 1;
        }
        return builder.build();
    }

    /** Merges histograms exactly, such as the iterations of one fork. */
    public static Samples merge(final Collection<Samples> parts) {
        return parts.stream().reduce(NONE, Samples::mergeWith);
    }

    /** Merges in linear time. */
    private Samples mergeWith(final Samples other) {
        if (count() == 0 || other.count() == 0) {
            return count() == 0 ? other : this;
        }
        final double[] merged = new double[values.length + other.values.length];
        final long[] cumulative = new long[merged.length];
        int i = 0;
        int j = 0;
        int n = 0;
        while (i < values.length || j < other.values.length) {
            final double left = i < values.length ? values[i] : Double.POSITIVE_INFINITY;
            final double right = j < other.values.length ? other.values[j] : Double.POSITIVE_INFINITY;
            if (i < values.length && left <= right) {
                i++;
            }
            if (j < other.values.length && right <= left) {
                j++;
            }
            merged[n] = Math.min(left, right);
            cumulative[n++] = (i == 0 ? 0 : cumulativeCounts[i - 1]) + (j == 0 ? 0 : other.cumulativeCounts[j - 1]);
        }
        return new Samples(Arrays.copyOf(merged, n), Arrays.copyOf(cumulative, n));
    }

    long heapBytes() {
        return (long) values.length * (Double.BYTES + Long.BYTES);
    }

    /** Returns the total number of samples. */
    public long count() {
        return cumulativeCounts.length == 0 ? 0 : cumulativeCounts[cumulativeCounts.length - 1];
    }

    /**
     * Returns the sample of rank ceil(percent / 100 * count), at least 1, without interpolation.
     *
     * <p>Source: the nearest-rank definition, type 1 (the inverse of the empirical distribution function) in R. J.
     * Hyndman and Y. Fan, "Sample Quantiles in Statistical Packages", The American Statistician 50 (1996).
     *
     * @param percent from 0 (min) to 100 (max).
     * @return the percentile in the unit of the values, or NaN if there are no samples.
     */
    public double percentile(final double percent) {
        if (percent < 0 || percent > 100) {
            throw new IllegalArgumentException("percent is " + percent + ": it must be from 0 to 100");
        }
        if (values.length == 0) {
            return Double.NaN;
        }
        final int index = Arrays.binarySearch(cumulativeCounts, rank(percent, count()));
        return values[index >= 0 ? index : -index - 1];
    }

    /** Returns the {@link #percentile(double)} of the {@link #merge} of non-negative values, without building that. */
    public static double percentile(final List<Samples> parts, final double percent) {
        final long count = parts.stream().mapToLong(Samples::count).sum();
        final long tailCount = count - rank(percent, count);
        // Non-negative doubles have the order of their bits, so this bisection ends exactly on a sample.
        long low = 0;
        long high = Double.doubleToLongBits(Double.POSITIVE_INFINITY);
        while (low < high) {
            final long middle = (low + high) >>> 1;
            long countAbove = 0;
            for (final Samples part : parts) {
                countAbove += part.countAbove(Double.longBitsToDouble(middle));
            }
            if (countAbove > tailCount) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return count == 0 ? Double.NaN : Double.longBitsToDouble(low);
    }

    /** Returns the rank of a percentile among a number of samples, from 1. */
    public static long rank(final double percent, final long count) {
        // 99.9 / 100 * 1000 is slightly above 999.
        return Math.max(1, (long) Math.ceil(percent / 100 * count - 1e-6));
    }

    /** Returns the number of samples that are greater than a value. */
    public long countAbove(final double value) {
        final int found = Arrays.binarySearch(values, value);
        final int index = found >= 0 ? found : -found - 2;
        return index < 0 ? count() : count() - cumulativeCounts[index];
    }

    /** Returns the samples in another unit; the factor must be positive. */
    public Samples times(final double factor) {
        return factor == 1
                ? this
                : new Samples(Arrays.stream(values).map(value -> value * factor).toArray(), cumulativeCounts);
    }

    /** Passes each distinct value and its count to an action, in ascending order. */
    public void forEach(final BiConsumer<Double, Long> action) {
        for (int i = 0; i < values.length; i++) {
            action.accept(values[i], cumulativeCounts[i] - (i == 0 ? 0 : cumulativeCounts[i - 1]));
        }
    }

    /** Returns the arithmetic mean, or NaN if there are no samples. */
    public double mean() {
        double sum = 0;
        for (int i = 0; i < values.length; i++) {
            sum += values[i] * (cumulativeCounts[i] - (i == 0 ? 0 : cumulativeCounts[i - 1]));
        }
        return sum / count();
    }
}
