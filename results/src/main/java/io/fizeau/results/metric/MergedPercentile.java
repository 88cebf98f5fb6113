package io.fizeau.results.metric;

import io.fizeau.results.run.Episodes;
import io.fizeau.results.run.Samples;
import io.fizeau.results.stats.RatioEstimate;
import java.util.Arrays;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * A percentile of all messages of several forks or runs, with its confidence interval. Immutable.
 *
 * <p>Slow messages come in clusters, so only whole forks are independent. A latency lies outside the interval if a t test over
 * the forks shows that the share of slower messages is not that of the percentile (C. A. Francisco and W. A. Fuller, "Quantile
 * estimation with a complex survey design", Annals of Statistics 19, 1991). Where a few pauses decide, the interval thus spans
 * the latencies with and without them. See {@code docs/statistics.md}.
 *
 * @param clusters the latencies of each fork or run, in nanoseconds; none is empty.
 * @param percent from 0 to 100, such as 99.
 * @param valueNs the percentile; NaN without clusters.
 */
public record MergedPercentile(List<Samples> clusters, double percent, double valueNs) {
    /** The lowest percentile whose histograms are merged. Below it, the paired values of the forks are more precise. */
    public static final double MIN_PERCENT = 90;

    /** The tested distances from the value, in natural logarithms. They start at the histograms' precision. */
    private static final double[] DISTANCES = DoubleStream.iterate(
                    0.001, distance -> distance < 30, distance -> 1.05 * distance)
            .toArray();

    private static final double MAX_T = 1_000;
    private static final double T_PRECISION = 1.01;

    /** Returns the percentile of the given histograms. */
    public static MergedPercentile of(final List<Samples> clusters, final double percent) {
        return new MergedPercentile(clusters, percent, Samples.percentile(clusters, percent));
    }

    /** Returns the lower end of the 95% confidence interval; NaN for fewer than two clusters. */
    public double lowNs() {
        return Math.max(boundNs(-1), markovBoundNs());
    }

    /**
     * Returns a lower bound that holds however much the forks differ, whereas the t test then has no power; 0 if there is none.
     * At the true percentile, each fork's share of slower messages, divided by the percentile's share, has the mean 1. So has
     * their product, which by Markov's inequality exceeds 1 / alpha with a probability of at most alpha.
     */
    private double markovBoundNs() {
        // A single value stands for a fork whose histogram is missing.
        if (clusters.stream().anyMatch(cluster -> cluster.count() == 1)) {
            return 0;
        }
        final double alpha = (1 - RatioEstimate.CONFIDENCE) / 2;
        for (final double distance : DISTANCES) {
            final double latencyNs = valueNs * Math.exp(-distance);
            double product = 1;
            for (final Samples cluster : clusters) {
                product *= (double) cluster.countAbove(latencyNs) / cluster.count() / (1 - percent / 100);
            }
            if (product > 1 / alpha) {
                return latencyNs;
            }
        }
        return 0;
    }

    /** Returns the upper end of the same interval. */
    public double highNs() {
        return boundNs(1);
    }

    private double boundNs(final int direction) {
        return clusters.size() < 2
                ? Double.NaN
                : valueNs
                        * Math.exp(direction
                                * margin(direction)
                                        .applyAsDouble(criticalT(clusters.size() - 1, RatioEstimate.CONFIDENCE)));
    }

    /**
     * Returns this value divided by another. The interval combines those of both t tests (G. Y. Zou and A. Donner,
     * "Construction of confidence limits about effect measures: a general approach", Statistics in Medicine 27, 2008).
     *
     * @param pairs the number of rounds that both have, which is only reported.
     * @param level the confidence level, such as 0.95.
     */
    public RatioEstimate ratioTo(final MergedPercentile baseline, final int pairs, final double level) {
        final double ratio = valueNs / baseline.valueNs;
        final int degreesOfFreedom = Math.min(clusters.size(), baseline.clusters.size()) - 1;
        if (degreesOfFreedom < 1) {
            return RatioEstimate.withoutInterval(pairs, baseline.clusters.size(), clusters.size(), ratio);
        }
        final double t = criticalT(degreesOfFreedom, level);
        final DoubleUnaryOperator lowerMargin = combine(margin(-1), baseline.margin(1));
        final DoubleUnaryOperator upperMargin = combine(margin(1), baseline.margin(-1));
        final double tOfRatio = invert(ratio > 1 ? lowerMargin : upperMargin, Math.abs(Math.log(ratio)));
        final double below = lowerMargin.applyAsDouble(t);
        final double above = upperMargin.applyAsDouble(t);
        return new RatioEstimate(
                pairs,
                baseline.clusters.size(),
                clusters.size(),
                ratio,
                ratio * Math.exp(-below),
                ratio * Math.exp(above),
                2 * TDistribution.of(degreesOfFreedom).survivalProbability(tOfRatio),
                (below + above) / 2 / t,
                degreesOfFreedom);
    }

    private static double criticalT(final int degreesOfFreedom, final double level) {
        return TDistribution.of(degreesOfFreedom).inverseSurvivalProbability((1 - level) / 2);
    }

    /** Returns the highest critical value whose margin is smaller than a distance, by bisection. */
    private static double invert(final DoubleUnaryOperator margin, final double distance) {
        double low = 1 / MAX_T;
        double high = MAX_T;
        while (high > low * T_PRECISION) {
            final double t = Math.sqrt(low * high);
            if (margin.applyAsDouble(t) < distance) {
                low = t;
            } else {
                high = t;
            }
        }
        return low;
    }

    private static DoubleUnaryOperator combine(final DoubleUnaryOperator margin, final DoubleUnaryOperator other) {
        return t -> Math.hypot(margin.applyAsDouble(t), other.applyAsDouble(t));
    }

    /** Returns the distance to the lower (-1) or upper (1) bound, as a function of the critical value. */
    private DoubleUnaryOperator margin(final int direction) {
        final double[] statistics = new double[DISTANCES.length];
        Arrays.setAll(statistics, i -> direction * tStatistic(valueNs * Math.exp(direction * DISTANCES[i])));
        // That test rejects anything beyond the recorded latencies, at any level, though further forks may differ more.
        final double[] percentilesNs = clusters.stream()
                .mapToDouble(cluster -> cluster.percentile(percent))
                .toArray();
        final double relativeError = standardError(percentilesNs) / mean(percentilesNs);
        return t -> {
            int i = 0;
            while (i < statistics.length - 1 && !(statistics[i] > t)) {
                i++;
            }
            return Math.max(DISTANCES[i], Math.log1p(t * relativeError));
        };
    }

    /** Tests whether a latency is the percentile. The result is positive if too few messages are slower. */
    private double tStatistic(final double latencyNs) {
        final double[] slowerCounts = new double[clusters.size()];
        final double[] counts = new double[clusters.size()];
        for (int i = 0; i < counts.length; i++) {
            slowerCounts[i] = (double) clusters.get(i).countAbove(latencyNs);
            counts[i] = (double) clusters.get(i).count();
        }
        // The share is a ratio estimator, because the forks of a closed loop differ in size.
        final double share = mean(slowerCounts) / mean(counts);
        final double[] residuals = new double[counts.length];
        Arrays.setAll(residuals, i -> slowerCounts[i] - share * counts[i]);
        return (1 - percent / 100 - share) * mean(counts) / standardError(residuals);
    }

    private static double mean(final double[] values) {
        double sum = 0;
        for (final double value : values) {
            sum += value;
        }
        return sum / values.length;
    }

    private static double standardError(final double[] values) {
        final double mean = mean(values);
        double sumOfSquares = 0;
        for (final double value : values) {
            sumOfSquares += (value - mean) * (value - mean);
        }
        return Math.sqrt(sumOfSquares / (values.length - 1) / values.length);
    }

    /** Returns whether too few samples lie beyond the percentile to support it. */
    boolean hasFewSamples() {
        final long count = clusters.stream().mapToLong(Samples::count).sum();
        return count - Samples.rank(percent, count) < Episodes.ENOUGH;
    }
}
