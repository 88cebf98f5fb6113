package io.fizeau.results.history;

import java.util.List;

/**
 * A run at which the level of a metric shifted.
 *
 * @param point the index of the first point after the change.
 * @param pValue the p-value of the permutation test.
 * @param before the median since the previous change, in the unit of the metric.
 * @param after the median until the next change.
 * @param machineChanges host changes at about the same time, which may explain the shift.
 */
public record ChangePoint(int point, double pValue, double before, double after, List<String> machineChanges) {
    /** Returns {@code after / before}. */
    public double ratio() {
        return after / before;
    }
}
