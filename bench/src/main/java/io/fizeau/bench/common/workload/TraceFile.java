package io.fizeau.bench.common.workload;

import java.nio.file.Path;

/**
 * A CSV trace that {@link TraceParser} has validated.
 *
 * @param spreadNs the interval over which rows with equal times were spread; 0 if they were not.
 * @param id the content hash of its rows.
 * @param largestMessageLine the number of the first line with the largest request or response, from 1.
 * @param paddedRowCount the number of rows with a size that was raised to the length of the message header.
 */
public record TraceFile(
        Path path, long spreadNs, String id, TraceStatistics statistics, long largestMessageLine, long paddedRowCount) {
    /** Returns the value of the benchmark parameter {@code workload}. It does not contain the file's name. */
    public String workloadParam() {
        return ReplayTrace.PARAM_PREFIX + id + ':' + statistics.rowCount();
    }
}
