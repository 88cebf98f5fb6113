package io.fizeau.results.report;

import io.fizeau.results.document.Phrases;
import io.fizeau.results.suite.Metric;
import io.fizeau.results.suite.SuiteChart;
import java.util.List;

/**
 * An axis of a {@link Chart}.
 *
 * @param label the axis title, without the unit.
 * @param covered values that the axis spans in addition to those of its chart.
 */
public record ChartAxis(String label, AxisUnit unit, AxisScale scale, List<Double> covered) {
    ChartAxis(final String label, final AxisUnit unit, final AxisScale scale) {
        this(label, unit, scale, List.of());
    }

    /** Returns the axis of a metric, whose values must be multiplied by its {@link #factor}. */
    static ChartAxis of(final Metric metric, final AxisScale scale) {
        return of(metric.label(), metric, scale);
    }

    /** Returns the value axis of a declared chart. A linear one includes 0. */
    static ChartAxis of(final SuiteChart chart, final AxisScale scale) {
        final ChartAxis axis = of(chart.quantity(), chart.metric(), scale);
        return scale == AxisScale.LINEAR ? new ChartAxis(axis.label, axis.unit, scale, List.of(0.0)) : axis;
    }

    private static ChartAxis of(final String label, final Metric metric, final AxisScale scale) {
        final AxisUnit unit = switch (metric.unit()) {
            case "ns", "ns/op", "ms" -> AxisUnit.TIME;
            case "1/s" -> AxisUnit.COUNT;
            case "B", "B/op", "B/connection" -> AxisUnit.BYTES;
            case "Mbit/s" -> AxisUnit.MBIT;
            case "fraction" -> AxisUnit.PERCENT;
            case "B/B", "ratio" -> AxisUnit.RATIO;
            default -> AxisUnit.NUMBER;
        };
        final boolean namesUnit = unit == AxisUnit.NUMBER && !metric.unit().equals("#");
        return new ChartAxis(Phrases.joinNonEmpty(", ", label, namesUnit ? metric.unit() : ""), unit, scale);
    }

    /** Returns the factor from the unit of a metric to that of its axis. */
    static double factor(final Metric metric) {
        return switch (metric.unit()) {
            case "ms" -> 1e6;
            case "fraction" -> 100;
            default -> 1;
        };
    }

    /** Returns a copy that spans the given values. */
    ChartAxis covering(final List<Double> values) {
        return new ChartAxis(label, unit, scale, values);
    }

    /** Returns a copy whose label says which values of a metric are better. */
    ChartAxis withDirection(final Metric metric) {
        final String direction = switch (metric.better()) {
            case HIGHER -> " (higher is better)";
            case LOWER -> " (lower is better)";
            case NEITHER -> "";
        };
        return new ChartAxis(label + direction, unit, scale, covered);
    }
}
