package io.fizeau.transports.arq.nak;

import org.agrona.DirectBuffer;

/**
 * Receiver-side hook for forward error correction. Recovering a segment may deliver a message, whose handler may
 * send re-entrantly.
 */
interface FecReceiveHook {
    /** No FEC. */
    FecReceiveHook NONE = new FecReceiveHook() {};

    /**
     * Called after the receiver has accepted a new segment.
     *
     * @param flags the FEC flags set by the sender.
     * @param buffer holds the payload, preceded by a 2-byte little-endian length.
     * @param offset the start of the payload.
     */
    default void onSegment(
            final long sequence,
            final int flags,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {}

    /**
     * Called on a heartbeat, which the sender sends only after all its repair datagrams.
     *
     * @param end the first segment not yet sent.
     */
    default void onHeartbeat(final long end, final long nowNs) {}

    /**
     * Handles a datagram of an FEC type.
     *
     * @param offset the start of the header.
     * @param length the length of header and body.
     * @return false if the datagram is malformed.
     */
    default boolean onDatagram(final DirectBuffer buffer, final int offset, final int length, final long nowNs) {
        return false;
    }
}
