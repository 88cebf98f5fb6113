package io.fizeau.results.report;

import java.util.List;

/**
 * An axis of a {@link Chart}.
 *
 * @param label the axis title, without the unit.
 * @param covered values that the axis spans in addition to those of its chart.
 */
record ChartAxis(String label, AxisUnit unit, AxisScale scale, List<Double> covered) {
    ChartAxis(final String label, final AxisUnit unit, final AxisScale scale) {
        this(label, unit, scale, List.of());
    }
}
