package io.fizeau.results.metric;

import java.util.List;

/**
 * The percentile curves of a row.
 *
 * @param curves in fork execution order, with each fork's primary latency first.
 * @param problems one line per skipped log, with its path in the run folder and the error.
 */
public record RowCurves(List<ForkCurve> curves, List<String> problems) {}
