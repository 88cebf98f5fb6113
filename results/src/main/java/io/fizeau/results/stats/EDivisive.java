package io.fizeau.results.stats;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Nonparametric detection of multiple change points with E-divisive means. See D. S. Matteson, N. A. James, "A
 * Nonparametric Approach for Multiple Change Point Analysis of Multivariate Data", Journal of the American Statistical
 * Association 109 (2014); for performance data, D. Daly et al., "The Use of Change Point Detection to Identify Software
 * Performance Regressions in a Continuous Integration System", ICPE 2020.
 *
 * <p>The series is split recursively where the energy distance between the two parts is largest. Each split must pass a
 * permutation test: the values within each segment are shuffled R times, and p = (k + 1) / (R + 1), where k counts the
 * shuffles whose best split is at least as good. The search ends at the first split that is not significant. The time
 * is quadratic in the length and linear in the permutations and change points. Stateless, and deterministic for a given
 * seed.
 */
public final class EDivisive {
    /** The maximum length of a series. Callers should pass only the most recent values of a longer one. */
    public static final int MAX_SERIES_LENGTH = 1_000;

    /** The relative tolerance within which two splits are tied, because the order of summation affects rounding. */
    private static final double EPSILON = 1e-9;

    private EDivisive() {}

    /**
     * Returns the change points in ascending order, or an empty list if the series is shorter than twice the minimum
     * segment length.
     *
     * @param series finite values in chronological order, at most {@link #MAX_SERIES_LENGTH}.
     */
    public static List<DetectedChange> find(final double[] series, final ChangeDetectionSettings settings) {
        if (series.length > MAX_SERIES_LENGTH) {
            throw new IllegalArgumentException(series.length + " values exceed the limit of " + MAX_SERIES_LENGTH);
        }
        if (!Arrays.stream(series).allMatch(Double::isFinite)) {
            throw new IllegalArgumentException("the series contains a non-finite value");
        }
        final SplitFinder splitFinder = new SplitFinder(series.length);
        final SplittableRandom random = new SplittableRandom(settings.seed());
        final List<Segment> segments = new ArrayList<>();
        segments.add(Segment.of(0, series.length, series, splitFinder, settings));
        final List<DetectedChange> changes = new ArrayList<>();
        while (true) {
            final Segment bestSegment = segments.stream()
                    .max(Comparator.comparingDouble(Segment::statistic))
                    .orElseThrow();
            if (bestSegment.split() < 0) {
                break;
            }
            final double pValue = pValue(series, segments, bestSegment.statistic(), splitFinder, settings, random);
            if (pValue > settings.level()) {
                break;
            }
            changes.add(new DetectedChange(bestSegment.split(), pValue, bestSegment.statistic()));
            segments.remove(bestSegment);
            segments.add(Segment.of(bestSegment.from(), bestSegment.split(), series, splitFinder, settings));
            segments.add(Segment.of(bestSegment.split(), bestSegment.to(), series, splitFinder, settings));
        }
        changes.sort(Comparator.comparingInt(DetectedChange::index));
        return List.copyOf(changes);
    }

    /**
     * Returns the permutation p-value. Stops early once the p-value exceeds the significance level, so a result above
     * that level is only a lower bound.
     */
    private static double pValue(
            final double[] series,
            final List<Segment> segments,
            final double observedStatistic,
            final SplitFinder splitFinder,
            final ChangeDetectionSettings settings,
            final SplittableRandom random) {
        final int permutations = settings.permutations();
        final double threshold = observedStatistic - Math.abs(observedStatistic) * EPSILON;
        final double[] shuffled = series.clone();
        int exceedances = 0;
        for (int i = 0; i < permutations; i++) {
            for (final Segment segment : segments) {
                shuffle(shuffled, segment.from(), segment.to(), random);
                splitFinder.find(shuffled, segment.from(), segment.to(), settings.minSegment());
                if (splitFinder.statistic() >= threshold) {
                    exceedances++;
                    break;
                }
            }
            if ((exceedances + 1.0) / (permutations + 1) > settings.level()) {
                break;
            }
        }
        return (exceedances + 1.0) / (permutations + 1);
    }

    /** Fisher-Yates shuffle. */
    private static void shuffle(final double[] values, final int from, final int to, final SplittableRandom random) {
        for (int i = to - 1; i > from; i--) {
            final int j = from + random.nextInt(i - from + 1);
            final double value = values[i];
            values[i] = values[j];
            values[j] = value;
        }
    }

    private record Segment(int from, int to, int split, double statistic) {
        static Segment of(
                final int from,
                final int to,
                final double[] series,
                final SplitFinder splitFinder,
                final ChangeDetectionSettings settings) {
            splitFinder.find(series, from, to, settings.minSegment());
            return new Segment(from, to, splitFinder.split(), splitFinder.statistic());
        }
    }

    /**
     * Finds the split of a segment with the largest energy distance. Reuses its work arrays and is not thread-safe.
     *
     * <p>For x = series[from, split) with n values and y = series[split, to) with m values, and sums of pairwise
     * absolute differences:
     *
     * <pre>
     * E = 2/(n m) sum(x, y) - 2/(n (n-1)) sum(within x) - 2/(m (m-1)) sum(within y),   Q = n m / (n + m) E
     * </pre>
     *
     * <p>Q is maximized over both the split and the end {@code to}, because a later reversal would otherwise mask a
     * change (Matteson and James 2014, with alpha = 1). The sums are updated incrementally, in O(n^2) time and O(n)
     * memory.
     */
    static final class SplitFinder {
        private final double[] distanceToEarlier;
        private final double[] distanceToLeft;
        private int split;
        private double q;

        SplitFinder(final int length) {
            distanceToEarlier = new double[length];
            distanceToLeft = new double[length];
        }

        /** Returns the index of the first value after the best split, or -1 if the segment is too short. */
        int split() {
            return split;
        }

        /** Returns Q of the best split, or negative infinity if there is none. */
        double statistic() {
            return q;
        }

        /**
         * Searches {@code series[from, to)} for the best split with at least {@code minSegment} values on each side.
         */
        void find(final double[] series, final int from, final int to, final int minSegment) {
            split = -1;
            q = Double.NEGATIVE_INFINITY;
            if (to - from < 2 * minSegment) {
                return;
            }
            for (int k = from; k < to; k++) {
                double sum = 0;
                for (int j = from; j < k; j++) {
                    sum += Math.abs(series[j] - series[k]);
                }
                distanceToEarlier[k] = sum;
                distanceToLeft[k] = 0;
            }
            double withinLeftSum = 0;
            for (int candidateSplit = from + 1; candidateSplit <= to - minSegment; candidateSplit++) {
                final double movedValue = series[candidateSplit - 1];
                withinLeftSum += distanceToEarlier[candidateSplit - 1];
                for (int k = candidateSplit; k < to; k++) {
                    distanceToLeft[k] += Math.abs(movedValue - series[k]);
                }
                if (candidateSplit - from >= minSegment) {
                    findEnd(from, candidateSplit, to, minSegment, withinLeftSum);
                }
            }
        }

        private void findEnd(
                final int from,
                final int candidateSplit,
                final int to,
                final int minSegment,
                final double withinLeftSum) {
            final double n = candidateSplit - from;
            final double meanWithinLeft = 2 * withinLeftSum / (n * (n - 1));
            double betweenSum = 0;
            double withinRightSum = 0;
            for (int k = candidateSplit; k < to; k++) {
                betweenSum += distanceToLeft[k];
                withinRightSum += distanceToEarlier[k] - distanceToLeft[k];
                final double m = k + 1 - candidateSplit;
                if (m >= minSegment) {
                    final double distance =
                            2 * betweenSum / (n * m) - meanWithinLeft - 2 * withinRightSum / (m * (m - 1));
                    final double scaledDistance = n * m / (n + m) * distance;
                    if (scaledDistance > q) {
                        q = scaledDistance;
                        split = candidateSplit;
                    }
                }
            }
        }
    }
}
