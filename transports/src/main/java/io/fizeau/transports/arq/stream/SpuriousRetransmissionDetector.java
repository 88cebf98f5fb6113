package io.fizeau.transports.arq.stream;

import org.agrona.BitUtil;

/**
 * Counts spurious retransmissions at the receiver: segments that had already arrived in another transmission or
 * were recovered by FEC. Network duplicates do not count, because they have the same transmission ID. The count is
 * reported to the sender's {@link RetransmissionCounter}. Not thread-safe; allocation-free after construction.
 */
public final class SpuriousRetransmissionDetector {
    private final int[] transmissionIds; // the transmission ID of each recent segment
    private final int mask;
    private int count;

    /**
     * Creates a detector.
     *
     * @param segmentCount the number of recent segments to track, rounded up to a power of two.
     */
    public SpuriousRetransmissionDetector(final int segmentCount) {
        transmissionIds = new int[BitUtil.findNextPositivePowerOfTwo(segmentCount)];
        mask = transmissionIds.length - 1;
    }

    /**
     * Records a new segment.
     *
     * @param transmissionId the segment's transmission ID. For a segment recovered by FEC, pass the ID of its first
     *     transmission, which may still arrive.
     */
    public void onNew(final long sequence, final int transmissionId) {
        transmissionIds[(int) sequence & mask] = transmissionId;
    }

    /** Records a duplicate segment. */
    public void onDuplicate(final long sequence, final int transmissionId) {
        final int slot = (int) sequence & mask;
        if (transmissionIds[slot] != transmissionId) {
            transmissionIds[slot] = transmissionId;
            count++;
        }
    }

    /** Returns the number of spurious retransmissions. The low 16 bits are reported to the sender. */
    public int count() {
        return count;
    }
}
