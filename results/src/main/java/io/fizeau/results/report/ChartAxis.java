package io.fizeau.results.report;

/**
 * An axis of a {@link Chart}.
 *
 * @param label the axis title, without the unit.
 */
record ChartAxis(String label, AxisUnit unit, AxisScale scale) {}
