package io.fizeau.results.stats;

import java.util.Arrays;
import org.apache.commons.statistics.descriptive.StandardDeviation;
import org.apache.commons.statistics.distribution.BinomialDistribution;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A two-sided confidence interval at the level {@link RatioEstimate#CONFIDENCE}, in the unit of its values. Immutable.
 *
 * @param low the lower limit; NaN if there is no interval.
 * @param high the upper limit; NaN if there is no interval.
 */
public record Interval(double low, double high) {
    /** The absence of an interval. */
    public static final Interval NONE = new Interval(Double.NaN, Double.NaN);

    private static final double TAIL = (1 - RatioEstimate.CONFIDENCE) / 2;

    /**
     * Returns Student's interval of independent values; {@link #NONE} for fewer than two. See R. Jain, "The Art of Computer Systems
     * Performance Analysis" (1991), section 13.2.
     */
    public static Interval ofMean(final double... values) {
        if (values.length < 2) {
            return NONE;
        }
        final double halfWidth = halfWidth(values);
        final double mean = Arrays.stream(values).average().orElseThrow();
        return new Interval(mean - halfWidth, mean + halfWidth);
    }

    /** Returns that interval for the logarithms of positive values, transformed back. */
    public static Interval ofGeometricMean(final double... values) {
        if (values.length < 2) {
            return NONE;
        }
        final double factor =
                Math.exp(halfWidth(Arrays.stream(values).map(Math::log).toArray()));
        final double mean = RatioEstimate.geometricMean(values);
        return new Interval(mean / factor, mean * factor);
    }

    private static double halfWidth(final double[] values) {
        return TDistribution.of(values.length - 1).inverseSurvivalProbability(TAIL)
                * StandardDeviation.of(values).getAsDouble()
                / Math.sqrt(values.length);
    }

    /**
     * Returns the distribution-free interval between two order statistics of independent values; {@link #NONE} for fewer than
     * six, whose whole range has a lower level. See J.-Y. Le Boudec, "Performance Evaluation of Computer and Communication
     * Systems" (2010), theorem 2.1.
     */
    public static Interval ofMedian(final double... values) {
        final double[] sorted = Arrays.stream(values).sorted().toArray();
        final int rank = BinomialDistribution.of(sorted.length, 0.5).inverseCumulativeProbability(TAIL);
        return rank == 0 ? NONE : new Interval(sorted[rank - 1], sorted[sorted.length - rank]);
    }

    /** Returns both limits multiplied by a positive factor. */
    public Interval times(final double factor) {
        return new Interval(factor * low, factor * high);
    }
}
