package io.fizeau.results.report;

import java.util.List;

/** The scale of a chart axis. */
public enum AxisScale {
    /** Linear. */
    LINEAR,
    /** Logarithmic. */
    LOG,
    /** Percentile q is plotted at log10(1 / (1 - q)), so 90%, 99% and 99.9% are equidistant. */
    PERCENTILE,
    /** Categorical: each integer position has a name. */
    NAMES;

    /** The ratio of the highest to the lowest value from which a logarithmic scale is clearer. */
    static final double MIN_LOG_RANGE = 10;

    /** Returns the scale for a parameter's sorted values. They usually grow geometrically, which only equal spacing can combine with 0. */
    static AxisScale ofParameter(final List<Double> values) {
        if (values.isEmpty() || values.get(0) <= 0) {
            return NAMES;
        }
        return values.get(values.size() - 1) >= MIN_LOG_RANGE * values.get(0) ? LOG : LINEAR;
    }

    /** Returns the logarithmic scale, unless it could not show a value of the series. */
    static AxisScale fitting(final List<ChartSeries> series) {
        return series.stream().flatMap(line -> line.points().stream()).anyMatch(point -> point.y() <= 0) ? LINEAR : LOG;
    }
}
