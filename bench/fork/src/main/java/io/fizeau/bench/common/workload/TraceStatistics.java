package io.fizeau.bench.common.workload;

import io.fizeau.results.suite.SizeClass;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** The statistics of a trace, accumulated row by row in constant memory. Not thread-safe. */
public final class TraceStatistics {
    private static final double NS_PER_SECOND = 1e9;
    private static final long MAX_FINE_RESOLUTION_NS = 1_000;
    private static final double MIN_COARSE_FRACTION = 0.1;

    private static final long[] DECIMAL_RESOLUTIONS_NS = {1_000_000_000, 100_000_000, 10_000_000, 1_000_000};

    /** The fraction of the gaps that must fit a resolution. */
    private static final double MIN_FITTING_FRACTION = 0.8;

    // All fields are written by add and endAt.
    private final Set<SizeClass> classes = EnumSet.noneOf(SizeClass.class);
    private long rowCount;
    private long distinctTimeCount;
    private long gapDivisorNs;
    /** The number of gaps that are a multiple of each of the decimal resolutions. */
    private final long[] multipleCounts = new long[DECIMAL_RESOLUTIONS_NS.length];

    private long lastOffsetNs;
    private long endNs;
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
        if (rowCount == 0 || offsetNs > lastOffsetNs) {
            distinctTimeCount++;
            addGap(offsetNs - lastOffsetNs);
        }
        rowCount++;
        maxGapNs = Math.max(maxGapNs, offsetNs - lastOffsetNs);
        lastOffsetNs = offsetNs;
        maxRequestBytes = Math.max(maxRequestBytes, requestBytes);
        maxResponseBytes = Math.max(maxResponseBytes, responseBytes);
        classes.add(SizeClass.of(requestBytes, responseBytes));
    }

    /** Ends the trace at a time after its last row. The silence until then is part of it. */
    void endAt(final long offsetNs) {
        endNs = offsetNs;
        maxGapNs = Math.max(maxGapNs, offsetNs - lastOffsetNs);
    }

    /** Returns the time at which the trace was cut, or 0 if it ends with its last row. */
    public long endNs() {
        return endNs;
    }

    /** Returns the number of messages. */
    public long rowCount() {
        return rowCount;
    }

    /** Returns the longest time between two consecutive rows. */
    public long maxGapNs() {
        return maxGapNs;
    }

    /** Returns the duration of one pass: up to the cut, or else the span plus the mean gap between two or more distinct times. */
    public double durationNs() {
        return endNs > 0 ? (double) endNs : (double) lastOffsetNs * distinctTimeCount / (distinctTimeCount - 1);
    }

    /** Returns the mean rate at the recorded speed, in messages per second. */
    public double ratePerSecond() {
        return rowCount * NS_PER_SECOND / durationNs();
    }

    /** Returns the greatest common divisor of the gaps between rows, or a larger power of ten that most gaps fit. */
    public long resolutionNs() {
        for (int i = 0; i < multipleCounts.length; i++) {
            if (multipleCounts[i] >= MIN_FITTING_FRACTION * (distinctTimeCount - 1)) {
                return Math.max(gapDivisorNs, DECIMAL_RESOLUTIONS_NS[i]);
            }
        }
        return gapDivisorNs;
    }

    /** Returns the fraction of the rows that have the time of their predecessor. */
    public double simultaneousFraction() {
        return 1 - (double) distinctTimeCount / rowCount;
    }

    /** Returns whether the resolution of the timestamps turns the trace into bursts. */
    public boolean isCoarse() {
        return resolutionNs() > MAX_FINE_RESOLUTION_NS && simultaneousFraction() >= MIN_COARSE_FRACTION;
    }

    /** Tolerates the rounding error of a time since 1970 that was printed from a double. */
    private void addGap(final long gapNs) {
        gapDivisorNs = gcd(gapNs, gapDivisorNs);
        for (int i = 0; i < multipleCounts.length; i++) {
            if (gapNs > MAX_FINE_RESOLUTION_NS
                    && (gapNs + MAX_FINE_RESOLUTION_NS) % DECIMAL_RESOLUTIONS_NS[i] <= 2 * MAX_FINE_RESOLUTION_NS) {
                multipleCounts[i]++;
            }
        }
    }

    private static long gcd(final long a, final long b) {
        return b == 0 ? a : gcd(b, a % b);
    }

    /** Returns the bounds of the message lengths. */
    public SizeBounds bounds() {
        return new SizeBounds(maxRequestBytes, maxResponseBytes, isEcho, isConstant, List.copyOf(classes));
    }
}
