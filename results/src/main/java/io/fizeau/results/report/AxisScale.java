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

    /** Returns the logarithmic scale, unless it could not show a value of the series. */
    static AxisScale fitting(final List<ChartSeries> series) {
        return series.stream().flatMap(line -> line.points().stream()).anyMatch(point -> point.y() <= 0) ? LINEAR : LOG;
    }
}
