package io.fizeau.bench.common.workload;

import java.io.OutputStream;
import java.nio.file.Path;

/**
 * A CSV trace that {@link TraceParser} has validated, or an excerpt from its start.
 *
 * @param spreadNs the interval over which rows with equal times were spread; 0 if they were not.
 * @param id the content hash of the rows.
 * @param fileStatistics the statistics of the whole file.
 * @param hasTimeUnit whether the header names the unit of the times.
 * @param largestMessageLine the number of the first line with the largest request or response, from 1.
 * @param paddedRowCount the number of rows with a size that was raised to the length of the message header.
 */
public record TraceFile(
        Path path,
        long spreadNs,
        String id,
        TraceStatistics statistics,
        TraceStatistics fileStatistics,
        boolean hasTimeUnit,
        long largestMessageLine,
        long paddedRowCount) {

    /** Returns the value of the benchmark parameter {@code workload}. It does not contain the file's name. */
    public String workloadParam() {
        return ReplayTrace.PARAM_PREFIX
                + id
                + ':'
                + statistics.rowCount()
                + (isExcerpt() ? ":" + fileStatistics.rowCount() : "");
    }

    /** Returns whether the file has further rows. */
    public boolean isExcerpt() {
        return statistics.rowCount() < fileStatistics.rowCount();
    }

    /**
     * Reads the start of the file again, up to the first of two limits. Rows with equal times stay together. An excerpt that ends at
     * the time includes the silence before it; any other has at least two times, so that it has a rate.
     *
     * @param limitNs the recorded time from the first row.
     */
    public TraceFile excerpt(final long limitNs, final long maxRows) {
        if (!isExcerpt() && limitNs >= statistics.durationNs() && maxRows >= statistics.rowCount()) {
            return this;
        }
        final TraceFile start = TraceParser.parse(path, spreadNs, limitNs, maxRows, OutputStream.nullOutputStream());
        return new TraceFile(
                path,
                spreadNs,
                start.id,
                start.statistics,
                fileStatistics,
                hasTimeUnit,
                start.largestMessageLine,
                start.paddedRowCount);
    }

    /** Reads the rows again and writes them for {@link ReplayTrace}. Returns false if they have changed. */
    public boolean convertTo(final OutputStream records) {
        final long limitNs = statistics.endNs() > 0 ? statistics.endNs() : Long.MAX_VALUE;
        return TraceParser.parse(path, spreadNs, limitNs, statistics.rowCount(), records)
                .id
                .equals(id);
    }
}
