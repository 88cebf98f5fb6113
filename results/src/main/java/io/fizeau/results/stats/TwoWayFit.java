package io.fizeau.results.stats;

import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A robust fit of {@code value = row effect * column effect}. It is one sweep of median polish (J. W. Tukey, "Exploratory
 * Data Analysis", 1977, chapter 11) on logarithms, with trimmed means for the rows. For two rows, the quotient of the
 * results is the trimmed geometric mean of the per-column ratios. Stateless.
 */
public final class TwoWayFit {
    /** The fraction of the values that a trimmed mean drops at each end. */
    private static final double TRIM_FRACTION = 0.2;

    private TwoWayFit() {}

    /**
     * Returns the value of each row under the typical column effect.
     *
     * @param table positive values by row and column; at least one row, and the same number of columns in each.
     */
    public static double[] rowValues(final double[][] table) {
        final int columnCount = table[0].length;
        final double[][] logs = Arrays.stream(table)
                .map(row -> Arrays.stream(row).map(Math::log).toArray())
                .toArray(double[][]::new);
        final double[] rowMeans =
                Arrays.stream(logs).mapToDouble(TwoWayFit::trimmedMean).toArray();
        final double[] columnEffects = new double[columnCount];
        Arrays.setAll(
                columnEffects,
                column -> Summary.of(IntStream.range(0, logs.length)
                                .mapToDouble(row -> logs[row][column] - rowMeans[row])
                                .toArray())
                        .median());
        final double typicalColumnEffect = trimmedMean(columnEffects);
        return Arrays.stream(logs)
                .map(row -> IntStream.range(0, columnCount)
                        .mapToDouble(column -> row[column] - columnEffects[column])
                        .toArray())
                .mapToDouble(residuals -> Math.exp(typicalColumnEffect + trimmedMean(residuals)))
                .toArray();
    }

    /** Returns the mean without the lowest and the highest fifth of the values; NaN if there are none. */
    public static double trimmedMean(final double... values) {
        final int trimCount = (int) (TRIM_FRACTION * values.length);
        return Arrays.stream(values)
                .sorted()
                .skip(trimCount)
                .limit(values.length - 2L * trimCount)
                .average()
                .orElse(Double.NaN);
    }
}
