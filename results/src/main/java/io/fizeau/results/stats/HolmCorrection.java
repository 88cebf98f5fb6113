package io.fizeau.results.stats;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Holm's correction for a family of tests. Stateless. */
public final class HolmCorrection {
    private HolmCorrection() {}

    /**
     * Returns adjusted p-values that control the family-wise error rate under arbitrary dependence. The k-th smallest
     * of m values is multiplied by m - k + 1; the results are made monotonic and capped at 1.
     *
     * <p>Source: S. Holm, "A simple sequentially rejective multiple test procedure", Scandinavian Journal of Statistics
     * 6 (1979).
     *
     * @param pValues the family; NaN values are preserved and do not count towards m.
     * @return the adjusted values in input order.
     */
    public static double[] adjust(final double... pValues) {
        final int[] order = ascendingOrder(pValues);
        final double[] adjusted = pValues.clone();
        double runningMax = 0;
        for (int k = 0; k < order.length; k++) {
            runningMax = Math.max(runningMax, Math.min(1, pValues[order[k]] * (order.length - k)));
            adjusted[order[k]] = runningMax;
        }
        return adjusted;
    }

    /**
     * Returns the significance level at which the procedure tests each p-value: &alpha; / (m - k + 1) for the k-th smallest.
     * The tests that follow the first non-rejection keep its level. A test is therefore rejected exactly if its confidence
     * interval at that level excludes the null value.
     */
    public static double[] levels(final double alpha, final double... pValues) {
        final int[] order = ascendingOrder(pValues);
        final double[] levels = new double[pValues.length];
        Arrays.fill(levels, alpha);
        int remaining = order.length;
        for (final int index : order) {
            levels[index] = alpha / remaining;
            remaining -= pValues[index] < levels[index] ? 1 : 0;
        }
        return levels;
    }

    private static int[] ascendingOrder(final double[] pValues) {
        return IntStream.range(0, pValues.length)
                .filter(i -> !Double.isNaN(pValues[i]))
                .boxed()
                .sorted(Comparator.comparingDouble(i -> pValues[i]))
                .mapToInt(Integer::intValue)
                .toArray();
    }
}
