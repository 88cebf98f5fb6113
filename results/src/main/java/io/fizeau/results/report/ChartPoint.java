package io.fizeau.results.report;

import io.fizeau.results.stats.Summary;

/**
 * One point of a {@link ChartSeries}.
 *
 * @param x in the unit of the x axis.
 * @param y the median and range over the forks, in the unit of the y axis.
 * @param valid false if the result is invalid.
 * @param note a short annotation; may be empty.
 */
record ChartPoint(double x, Summary y, boolean valid, String note) {}
