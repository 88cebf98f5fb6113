package io.fizeau.results.suite;

/** The layout of a {@link SuiteChart}. */
public enum ChartForm {
    /**
     * One metric against a numeric parameter, with a line per row name. If the parameter has only one value, the chart is
     * drawn as {@link #POINTS} if it has a model, and is omitted otherwise.
     */
    TREND,
    /** One metric, with a category per row name and a point for each value of a parameter. */
    POINTS,
    /** A line per row of a scenario, with a point for each metric. It skips the metrics that no row has. */
    LINES,
    /** A bar for each metric and row of a scenario. */
    BARS,
    /** One bar per row of a scenario, which has a segment for each metric. */
    STACKED_BARS,
    /**
     * The {@link EventTimeline} of each row of a scenario. The one metric is the event's duration, and its label the event. If the
     * suite's first primary metric is in nanoseconds, it is the outage that the event causes, and the time axis marks it.
     */
    EVENT
}
