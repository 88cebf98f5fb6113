package io.fizeau.results.stats;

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
        final int[] order = IntStream.range(0, pValues.length)
                .filter(i -> !Double.isNaN(pValues[i]))
                .boxed()
                .sorted(Comparator.comparingDouble(i -> pValues[i]))
                .mapToInt(Integer::intValue)
                .toArray();
        final double[] adjusted = pValues.clone();
        double runningMax = 0;
        for (int k = 0; k < order.length; k++) {
            runningMax = Math.max(runningMax, Math.min(1, pValues[order[k]] * (order.length - k)));
            adjusted[order[k]] = runningMax;
        }
        return adjusted;
    }
}
