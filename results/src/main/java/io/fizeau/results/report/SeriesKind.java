package io.fizeau.results.report;

/** The source of a chart series, which determines its line style. */
enum SeriesKind {
    /** Measured values, with a band over the forks. */
    MEASURED,
    /** The prediction of an analytical model. */
    MODEL
}
