package io.fizeau.transports.datagram.session;

import org.agrona.BitUtil;

/**
 * The settings common to all protocols. The handshake verifies those that must match the peer.
 *
 * @param maxMessageBytes the maximum message length.
 * @param maxDatagramBytes the maximum datagram length, including the header.
 * @param windowDatagrams the maximum number of data datagrams in flight or in the receive buffer.
 * @param isBatched whether messages are batched until a flush.
 * @param isDirect whether buffers are off-heap, for sockets.
 * @param initialSendSequence the local initial sequence number.
 * @param initialReceiveSequence the peer's initial sequence number.
 * @param initialRttNs the RTT measured by the handshake.
 */
public record ProtocolSettings(
        int maxMessageBytes,
        int maxDatagramBytes,
        int windowDatagrams,
        boolean isBatched,
        boolean isDirect,
        long initialSendSequence,
        long initialReceiveSequence,
        long initialRttNs) {
    /** Returns the receive capacity in segments: the window, rounded up to a power of two. */
    public int receiveCapacitySegments() {
        return BitUtil.findNextPositivePowerOfTwo(windowDatagrams);
    }

    /** Allocates a zeroed buffer, off-heap if {@link #isDirect()}. */
    public DatagramBuffer allocate(final int capacityBytes) {
        return isDirect ? DatagramBuffer.direct(capacityBytes) : DatagramBuffer.onHeap(capacityBytes);
    }
}
