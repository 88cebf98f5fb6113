package io.fizeau.bench.common.workload;

import io.fizeau.results.suite.SizeClass;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The statistics of a trace, accumulated row by row in constant memory. Not thread-safe. */
public final class TraceStatistics {
    private static final double NS_PER_SECOND = 1e9;

    // All fields are written by add.
    private final Set<SizeClass> classes = EnumSet.noneOf(SizeClass.class);
    private long rowCount;
    private long lastOffsetNs;
    private long maxGapNs;
    private int maxRequestBytes;
    private int maxResponseBytes;
    private boolean isEcho = true;
    private boolean isConstant = true;

    TraceStatistics() {}

    /** Adds a row, whose time is an offset from the first row. */
    void add(final long offsetNs, final int requestBytes, final int responseBytes) {
        isEcho &= requestBytes == responseBytes;
        isConstant &= rowCount == 0 || (requestBytes == maxRequestBytes && responseBytes == maxResponseBytes);
        rowCount++;
        maxGapNs = Math.max(maxGapNs, offsetNs - lastOffsetNs);
        lastOffsetNs = offsetNs;
        maxRequestBytes = Math.max(maxRequestBytes, requestBytes);
        maxResponseBytes = Math.max(maxResponseBytes, responseBytes);
        classes.add(SizeClass.of(requestBytes, responseBytes));
    }

    /** Returns the number of messages. */
    public long rowCount() {
        return rowCount;
    }

    /** Returns the time from the first to the last row. */
    long spanNs() {
        return lastOffsetNs;
    }

    /** Returns the longest time between two consecutive rows. */
    public long maxGapNs() {
        return maxGapNs;
    }

    /** Returns the mean rate at the recorded speed, in messages per second. Needs two rows with different times. */
    public double ratePerSecond() {
        return (rowCount - 1) * NS_PER_SECOND / lastOffsetNs;
    }

    /** Returns the bounds of the message lengths. */
    public SizeBounds bounds() {
        return new SizeBounds(maxRequestBytes, maxResponseBytes, isEcho, isConstant, List.copyOf(classes));
    }
}
