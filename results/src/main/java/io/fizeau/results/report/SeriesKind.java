package io.fizeau.results.report;

/** The meaning of a chart series, which determines its style. */
public enum SeriesKind {
    /** Measured values, with a band over the forks. */
    MEASURED,
    /** Measured values, as a line with error bars. */
    ERRORBARS,
    /** The prediction of an analytical model: a dotted line, or a tick per point in a chart with categories. */
    MODEL,
    /** Separate measurements, drawn as dots without a line, and with error bars if they have a range. */
    POINTS,
    /** Separate events, drawn as pale dots. A hollow mark means an uncertain value. */
    EVENTS,
    /** Shaded ranges of x. Points have no value, and alternate between the start and the end of a range. */
    INTERVALS,
    /** Bars from 0. Those with equal x are stacked. */
    BARS,
    /** The limit of the other series, as the shaded area below a line. */
    AREA,
    /** A vertical line from the first point to the last, which have the same x. The name and the last note label it. */
    MARKER,
    /** A straight line across the chart at the y of each point. */
    REFERENCE
}
