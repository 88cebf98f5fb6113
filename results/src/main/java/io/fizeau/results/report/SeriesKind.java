package io.fizeau.results.report;

/** The meaning of a chart series, which determines its style. */
enum SeriesKind {
    /** Measured values, with a band over the forks. */
    MEASURED,
    /** The prediction of an analytical model. */
    MODEL,
    /** Separate measurements, drawn as dots without a line. */
    POINTS,
    /** Separate events, drawn as rings. */
    EVENTS,
    /** Shaded ranges of x. Points have no value, and alternate between the start and the end of a range. */
    INTERVALS
}
