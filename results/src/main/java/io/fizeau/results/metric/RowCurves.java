package io.fizeau.results.metric;

import java.util.List;
import java.util.Map;

/**
 * The percentile curves of a row.
 *
 * @param curves the points in ascending order, by the name of the distribution, such as {@code response}, or
 *     {@link PercentileCurves#SAMPLED}. The primary latency is first.
 * @param problems one line per skipped log, with its path in the run folder and the error.
 */
public record RowCurves(Map<String, List<CurvePoint>> curves, List<String> problems) {}
