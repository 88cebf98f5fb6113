package io.fizeau.transports.arq.curve;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Model and measured values at several loss rates.
 *
 * @param name the base name of its files.
 * @param title the chart title.
 * @param yLabel the y-axis label, with unit.
 * @param yMax the upper bound of the y axis.
 * @param decades the span of a logarithmic y axis, or 0 for a linear one.
 * @param digits the number of decimal places.
 * @param columns the columns after the loss rate.
 * @param rows the loss rate and one value per column.
 */
record Curve(
        String name,
        String title,
        String yLabel,
        double yMax,
        int decades,
        int digits,
        List<CurveColumn> columns,
        List<double[]> rows) {
    /** The type of data in a column. */
    enum CurveColumnKind {
        /** Link statistics, not plotted. */
        NOTE,
        MODEL,
        /** A simulation of the idealized textbook protocol. */
        IDEAL,
        MEASURED
    }

    record CurveColumn(String name, CurveColumnKind kind) {}

    /** Creates an empty curve. */
    static Curve of(
            final String name,
            final String title,
            final String yLabel,
            final double yMax,
            final int digits,
            final CurveColumn... columns) {
        return new Curve(name, title, yLabel, yMax, 0, digits, List.of(columns), new ArrayList<>());
    }

    Curve logarithmic(final int newDecades) {
        return new Curve(name, title, yLabel, yMax, newDecades, digits, columns, rows);
    }

    void add(final double... row) {
        if (row.length != columns.size() + 1) {
            throw new IllegalArgumentException(name + " has " + columns.size() + " columns after the loss rate");
        }
        rows.add(row);
    }

    /** Returns the value of the named column at the given loss rate. */
    double at(final String column, final double loss) {
        final List<String> names = columns.stream().map(CurveColumn::name).toList();
        return Arrays.stream(rows.toArray(double[][]::new))
                .filter(row -> row[0] == loss)
                .findFirst()
                .orElseThrow()[1 + names.indexOf(column)];
    }

    String csv() {
        final StringBuilder text = new StringBuilder("loss");
        columns.forEach(column -> text.append(',').append(column.name()));
        text.append('\n');
        for (final double[] row : rows) {
            text.append(String.format(Locale.ROOT, "%.3f", row[0]));
            for (int i = 1; i < row.length; i++) {
                final int places = columns.get(i - 1).kind() == CurveColumnKind.NOTE ? 4 : digits;
                text.append(String.format(Locale.ROOT, ",%." + places + "f", row[i]));
            }
            text.append('\n');
        }
        return text.toString();
    }
}
