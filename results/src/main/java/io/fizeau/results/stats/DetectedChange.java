package io.fizeau.results.stats;

/**
 * A change point that {@link EDivisive} found in a series.
 *
 * @param index the 0-based index of the first value after the change.
 * @param pValue the p-value of the permutation test.
 * @param statistic the scaled energy distance Q between the values before and after, in the unit of the series.
 */
public record DetectedChange(int index, double pValue, double statistic) {}
