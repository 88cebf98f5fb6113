package io.fizeau.results.report;

/** The scale of a chart axis. */
enum AxisScale {
    /** Linear. */
    LINEAR,
    /** Logarithmic. */
    LOG,
    /** Percentile q is plotted at log10(1 / (1 - q)), so 90%, 99% and 99.9% are equidistant. */
    PERCENTILE,
    /** Categorical: each integer position has a name. */
    NAMES
}
