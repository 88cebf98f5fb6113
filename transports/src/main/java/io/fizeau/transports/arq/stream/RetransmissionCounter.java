package io.fizeau.transports.arq.stream;

import io.fizeau.transports.datagram.session.ArqCounters;

/**
 * Counts retransmissions and spurious retransmissions at the sender. The peer's {@link SpuriousRetransmissionDetector}
 * reports the spurious count modulo 2^16 in its ACKs, so that count lags until the next ACK arrives. It never exceeds
 * the number of retransmissions. Not thread-safe.
 */
public final class RetransmissionCounter {
    private final ArqCounters counters;
    private long retransmissionCount;
    private long spuriousCount;
    private short lastReportedCount;

    /** Creates a counter that updates the given protocol counters. */
    public RetransmissionCounter(final ArqCounters counters) {
        this.counters = counters;
    }

    /** Counts a retransmission. */
    public void onRetransmit() {
        retransmissionCount++;
        counters.retransmitted++;
    }

    /**
     * Processes the peer's total of spurious retransmissions. A reordered, older value is ignored.
     *
     * @param reportedCount the low 16 bits of the total.
     */
    public void onSpuriousCount(final short reportedCount) {
        final int delta = (short) (reportedCount - lastReportedCount);
        if (delta <= 0) {
            return;
        }
        lastReportedCount = reportedCount;
        final long increment = Math.min(delta, retransmissionCount - spuriousCount);
        spuriousCount += increment;
        counters.spurious += increment;
    }
}
