package io.fizeau.results.history;

import java.util.List;

/**
 * A run at which the level of a metric shifted.
 *
 * @param pointIndex the index of the first history point after the change.
 * @param pValue the p-value of the permutation test.
 * @param medianBefore the median between the previous change and this one, in the unit of the metric.
 * @param medianAfter the median between this change and the next one.
 * @param hostChanges host changes at about the same time, which may explain the shift.
 */
public record ChangePoint(
        int pointIndex, double pValue, double medianBefore, double medianAfter, List<String> hostChanges) {
    /** Returns {@code medianAfter / medianBefore}. */
    public double ratio() {
        return medianAfter / medianBefore;
    }
}
