package io.fizeau.results.stats;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.apache.commons.statistics.distribution.TDistribution;

/**
 * The ratio of two values, candidate over baseline, with its confidence interval. The factories compare geometric means. Immutable.
 *
 * <p>All calculations use logarithms, which makes the ratio symmetric and multiplicative noise additive. With the
 * difference of the means m, its standard error e and &nu; degrees of freedom, the ratio is exp(m) and the interval is
 * exp(m &plusmn; t(0.975, &nu;) &middot; e) at the default level. Values that are not finite or not positive are
 * skipped. See R. Jain, "The Art of Computer Systems Performance Analysis" (1991), sections 12.6 and 13.4.
 *
 * @param pairs the number of rounds with a value on both sides; 0 for independent samples.
 * @param ratio the estimated ratio; NaN if a side has no value.
 * @param low the lower confidence limit. This and all following components are NaN if a side has fewer than two values.
 * @param pValue the p-value of the two-sided t test of m against 0.
 * @param standardError the standard error e.
 */
public record RatioEstimate(
        int pairs,
        int baseCount,
        int candidateCount,
        double ratio,
        double low,
        double high,
        double pValue,
        double standardError,
        double degreesOfFreedom) {
    /** The default confidence level of the interval. */
    public static final double CONFIDENCE = 0.95;

    /** The estimate without any value. */
    public static final RatioEstimate NONE = unpaired(new double[0], new double[0]);

    /** A standard error below this value is floating-point rounding error and is treated as zero. */
    private static final double EPSILON = 1e-12;

    /** The minimum number of pairs to estimate a correlation. The correlation of two pairs is always 1 or -1. */
    private static final int MIN_PAIRS_FOR_CORRELATION = 3;

    /**
     * Estimates the ratio of values that are paired by index, with the paired t test. A value without a partner still
     * counts, so the ratio is always the quotient of the geometric means of all values. The test is then that of
     * B. Derrick et al., "Test statistics for the comparison of means for two samples that include both paired and
     * independent observations", Journal of Modern Applied Statistical Methods 16 (2017), for unequal variances.
     *
     * @param base NaN for a round without a value.
     * @throws IllegalArgumentException if the lengths differ.
     */
    public static RatioEstimate paired(final double[] base, final double[] candidate) {
        if (base.length != candidate.length) {
            throw new IllegalArgumentException(
                    "base has " + base.length + " values and candidate " + candidate.length + ": pairs are needed");
        }
        final int[] pairedIndexes = IntStream.range(0, base.length)
                .filter(i -> isUsable(base[i]) && isUsable(candidate[i]))
                .toArray();
        return estimate(
                logs(base),
                logs(candidate),
                Arrays.stream(pairedIndexes).mapToDouble(i -> Math.log(base[i])).toArray(),
                Arrays.stream(pairedIndexes)
                        .mapToDouble(i -> Math.log(candidate[i]))
                        .toArray());
    }

    /**
     * Estimates the ratio of independent samples with Welch's t test. See B. L. Welch, "The generalization of 'Student's'
     * problem when several different population variances are involved", Biometrika 34 (1947).
     */
    public static RatioEstimate unpaired(final double[] base, final double[] candidate) {
        return estimate(logs(base), logs(candidate), new double[0], new double[0]);
    }

    /** Returns the estimate for a side with fewer than two values. */
    public static RatioEstimate withoutInterval(
            final int pairs, final int baseCount, final int candidateCount, final double ratio) {
        return new RatioEstimate(
                pairs, baseCount, candidateCount, ratio, Double.NaN, Double.NaN, Double.NaN, Double.NaN, Double.NaN);
    }

    private static RatioEstimate estimate(
            final double[] x, final double[] y, final double[] pairedX, final double[] pairedY) {
        final int pairs = pairedX.length;
        final double meanLog = mean(y) - mean(x);
        if (x.length < 2 || y.length < 2) {
            return withoutInterval(pairs, x.length, y.length, Math.exp(meanLog));
        }
        final double error = Math.sqrt(squaredStandardError(x, y, pairedX, pairedY));
        return ofLogs(
                pairs,
                x.length,
                y.length,
                meanLog,
                error,
                error < EPSILON ? x.length - 1 : degreesOfFreedom(x, y, pairs));
    }

    /** Returns the estimate for a difference of logarithms that has Student's distribution. */
    private static RatioEstimate ofLogs(
            final int pairs,
            final int baseCount,
            final int candidateCount,
            final double meanLog,
            final double error,
            final double df) {
        final double ratio = Math.exp(meanLog);
        if (error < EPSILON) {
            // The t statistic would divide by zero. Use its limit: p is 1 for equal means and 0 otherwise.
            final double p = Math.abs(meanLog) < EPSILON ? 1 : 0;
            return new RatioEstimate(pairs, baseCount, candidateCount, ratio, ratio, ratio, p, 0, df);
        }
        final TDistribution t = TDistribution.of(df);
        final double margin = t.inverseSurvivalProbability((1 - CONFIDENCE) / 2) * error;
        return new RatioEstimate(
                pairs,
                baseCount,
                candidateCount,
                ratio,
                Math.exp(meanLog - margin),
                Math.exp(meanLog + margin),
                2 * t.survivalProbability(Math.abs(meanLog) / error),
                error,
                df);
    }

    private static double squaredStandardError(
            final double[] x, final double[] y, final double[] pairedX, final double[] pairedY) {
        final int pairs = pairedX.length;
        if (pairs == x.length && pairs == y.length) {
            // This equals the general formula, but avoids its cancellation.
            final double[] differences = new double[pairs];
            Arrays.setAll(differences, i -> y[i] - x[i]);
            return variance(differences) / pairs;
        }
        final double sdProduct =
                pairs < MIN_PAIRS_FOR_CORRELATION ? 0 : Math.sqrt(variance(pairedX) * variance(pairedY));
        final double correlation = sdProduct > 0 ? covariance(pairedX, pairedY) / sdProduct : 0;
        final double covarianceTerm =
                2 * correlation * Math.sqrt(variance(x) * variance(y)) * pairs / x.length / y.length;
        return Math.max(0, variance(x) / x.length + variance(y) / y.length - covarianceTerm);
    }

    /**
     * Returns the degrees of freedom, interpolated between the paired test's value (pairs - 1) and the
     * Welch-Satterthwaite value.
     */
    private static double degreesOfFreedom(final double[] x, final double[] y, final int pairs) {
        final double meanVarianceX = variance(x) / x.length;
        final double meanVarianceY = variance(y) / y.length;
        final double welchDegreesOfFreedom = (meanVarianceX + meanVarianceY)
                * (meanVarianceX + meanVarianceY)
                / (meanVarianceX * meanVarianceX / (x.length - 1) + meanVarianceY * meanVarianceY / (y.length - 1));
        final double unpairedFraction = 1 - 2.0 * pairs / (x.length + y.length);
        return Math.max(1, pairs - 1 + (welchDegreesOfFreedom - pairs + 1) * unpairedFraction);
    }

    private static boolean isUsable(final double value) {
        return value > 0 && Double.isFinite(value);
    }

    private static double[] logs(final double[] values) {
        return Arrays.stream(values)
                .filter(RatioEstimate::isUsable)
                .map(Math::log)
                .toArray();
    }

    private static double mean(final double[] values) {
        return Arrays.stream(values).average().orElse(Double.NaN);
    }

    private static double variance(final double[] values) {
        return covariance(values, values);
    }

    private static double covariance(final double[] x, final double[] y) {
        final double meanX = mean(x);
        final double meanY = mean(y);
        return IntStream.range(0, x.length)
                        .mapToDouble(i -> (x[i] - meanX) * (y[i] - meanY))
                        .sum()
                / (x.length - 1);
    }

    /** Returns a copy whose interval has another confidence level, such as 0.99. */
    public RatioEstimate withConfidence(final double level) {
        if (!(standardError > 0)) {
            return this;
        }
        final double factor = Math.exp(
                TDistribution.of(degreesOfFreedom).inverseSurvivalProbability((1 - level) / 2) * standardError);
        return withBounds(ratio / factor, ratio * factor);
    }

    /** Returns a copy whose {@link #halfWidth} is at least the given fraction, for an error that repetition does not reduce. */
    public RatioEstimate withMinHalfWidth(final double fraction) {
        return fraction > 0
                ? withBounds(Math.min(low, ratio / (1 + fraction)), Math.max(high, ratio * (1 + fraction)))
                : this;
    }

    /** Returns whether the interval excludes 1. */
    public boolean isSignificant() {
        return low > 1 + EPSILON || high < 1 - EPSILON;
    }

    private RatioEstimate withBounds(final double newLow, final double newHigh) {
        return new RatioEstimate(
                pairs, baseCount, candidateCount, ratio, newLow, newHigh, pValue, standardError, degreesOfFreedom);
    }

    /** Returns the distance from the ratio to its farther confidence limit as a fraction, or NaN without an interval. */
    public double halfWidth() {
        return Math.max(high / ratio, ratio / low) - 1;
    }

    /**
     * Returns whether the whole interval lies between 1 / (1 + margin) and 1 + margin. This is stricter than two one-sided
     * tests at 5% (D. J. Schuirmann, Journal of Pharmacokinetics and Biopharmaceutics 15, 1987).
     *
     * @param margin a fraction, such as 0.03.
     */
    public boolean isWithin(final double margin) {
        return low >= 1 / (1 + margin) && high <= 1 + margin;
    }

    /**
     * Returns the {@linkplain DetectableEffect minimum detectable effect} as a fraction, or NaN without an interval.
     *
     * @param comparisonCount the size of the family for Bonferroni's correction.
     */
    public double detectableEffect(final int comparisonCount) {
        return DetectableEffect.ofStandardError(standardError, degreesOfFreedom, comparisonCount);
    }

    /** Returns the geometric mean of the finite, positive values, or NaN if there are none. */
    public static double geometricMean(final double... values) {
        final double[] usableValues =
                Arrays.stream(values).filter(RatioEstimate::isUsable).toArray();
        // Equal values must not pick up the rounding error of the logarithm.
        return Arrays.stream(usableValues).distinct().count() == 1
                ? usableValues[0]
                : Math.exp(mean(logs(usableValues)));
    }
}
