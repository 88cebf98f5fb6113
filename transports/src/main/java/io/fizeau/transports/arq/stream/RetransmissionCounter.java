package io.fizeau.transports.arq.stream;

import io.fizeau.transports.datagram.session.ArqCounters;

/**
 * Counts retransmissions and spurious retransmissions at the sender. The peer's {@link SpuriousRetransmissionDetector} reports the
 * latter modulo 2^16, so the count lags until the next ACK arrives. It never exceeds the number of retransmissions.
 * Not thread-safe.
 */
public final class RetransmissionCounter {
    private final ArqCounters counters;
    private long sent;
    private long spurious;
    private short lastSpuriousCount;

    /** Creates a counter that updates the given protocol counters. */
    public RetransmissionCounter(final ArqCounters counters) {
        this.counters = counters;
    }

    /** Counts a retransmission. */
    public void onSent() {
        sent++;
        counters.retransmitted++;
    }

    /**
     * Processes the peer's total of spurious retransmissions. A reordered, older value is ignored.
     *
     * @param spuriousCount the low 16 bits of the total.
     */
    public void onSpuriousCount(final short spuriousCount) {
        final int delta = (short) (spuriousCount - lastSpuriousCount);
        if (delta <= 0) {
            return;
        }
        lastSpuriousCount = spuriousCount;
        final long countedSpurious = Math.min(delta, sent - spurious);
        spurious += countedSpurious;
        counters.spurious += countedSpurious;
    }
}
