package io.fizeau.transports.arq.curve;

import java.util.Arrays;

/** Records for each segment the time of its first transmission, whether that was lost, and its arrival time. */
public final class SegmentLog {
    private static final long NOT_YET = -1;

    private long[] sentNs = new long[1 << 12];
    private long[] receivedNs = new long[1 << 12];
    private boolean[] isLost = new boolean[1 << 12];
    private int segments;
    private long transmissions;
    private long lostTransmissions;

    SegmentLog() {
        Arrays.fill(receivedNs, NOT_YET);
    }

    void onSent(final int segment, final long nowNs, final boolean lost) {
        transmissions++;
        lostTransmissions += lost ? 1 : 0;
        if (segment < segments) {
            return; // a retransmission
        }
        if (segment >= sentNs.length) {
            final int old = sentNs.length;
            sentNs = Arrays.copyOf(sentNs, 2 * old);
            receivedNs = Arrays.copyOf(receivedNs, 2 * old);
            isLost = Arrays.copyOf(isLost, 2 * old);
            Arrays.fill(receivedNs, old, 2 * old, NOT_YET);
        }
        sentNs[segment] = nowNs;
        isLost[segment] = lost;
        segments = segment + 1;
    }

    void onReceived(final int segment, final long nowNs) {
        if (receivedNs[segment] == NOT_YET) {
            receivedNs[segment] = nowNs;
        }
    }

    /** Returns the number of data datagrams sent, including retransmissions. */
    public long transmissions() {
        return transmissions;
    }

    /** Returns the fraction of transmissions that were lost. */
    public double loss() {
        return (double) lostTransmissions / transmissions;
    }

    /** Returns the time from a segment's first transmission to its arrival. */
    public long latencyNs(final int segment) {
        if (segment >= segments || receivedNs[segment] == NOT_YET) {
            throw new AssertionError("segment " + segment + " has not arrived");
        }
        return receivedNs[segment] - sentNs[segment];
    }

    /**
     * Returns the sorted latencies of those among the first {@code segmentCount} segments whose first transmission was
     * lost.
     */
    public long[] recoveryLatenciesNs(final int segmentCount) {
        final long[] times = new long[segmentCount];
        int count = 0;
        for (int segment = 0; segment < segmentCount; segment++) {
            if (isLost[segment]) {
                times[count++] = latencyNs(segment);
            }
        }
        final long[] result = Arrays.copyOf(times, count);
        Arrays.sort(result);
        return result;
    }
}
