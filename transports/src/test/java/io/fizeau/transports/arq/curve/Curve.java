package io.fizeau.transports.arq.curve;

import java.util.ArrayList;
import java.util.List;

/**
 * Model and measured values at several loss rates.
 *
 * @param name the name in failure messages.
 * @param columns the names of the columns after the loss rate.
 * @param rows the loss rate and one value per column.
 */
record Curve(String name, List<String> columns, List<double[]> rows) {
    /** Creates an empty curve. */
    static Curve of(final String name, final List<String> columns) {
        return new Curve(name, columns, new ArrayList<>());
    }

    void add(final double... row) {
        if (row.length != columns.size() + 1) {
            throw new IllegalArgumentException(name + " has " + columns.size() + " columns after the loss rate");
        }
        rows.add(row);
    }

    /** Returns the value of the named column at the given loss rate. */
    double at(final String column, final double loss) {
        if (!columns.contains(column)) {
            throw new IllegalArgumentException(name + " has no column " + column);
        }
        return rows.stream().filter(row -> row[0] == loss).findFirst().orElseThrow()[1 + columns.indexOf(column)];
    }
}
