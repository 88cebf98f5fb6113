package io.fizeau.transports.link.impair;

import io.fizeau.core.error.TransportException;

/**
 * The capacity and packet layout of a path. Immutable. A path preallocates {@code packets * packetBytes} plus about
 * 64 bytes per packet.
 *
 * @param packets the maximum number of packets held at once, whether delayed, queued or reordered.
 * @param packetBytes the maximum packet length.
 * @param protectedBytes the length of the prefix that is never corrupted: 0, or the header that the link itself
 *     needs.
 * @param framingBytes the per-packet wire overhead for the rate limit and its queue: 14 for IP packets on Ethernet,
 *     42 for UDP payloads.
 */
public record PathLimits(int packets, int packetBytes, int protectedBytes, int framingBytes) {
    private static final int MAX_PACKETS = 1 << 20;
    private static final int MAX_PACKET_BYTES = 1 << 16;

    /** Validates the limits. */
    public PathLimits {
        TransportException.requireInRange("packets", packets, 1, MAX_PACKETS);
        TransportException.requireInRange("packetBytes", packetBytes, 1, MAX_PACKET_BYTES);
        TransportException.requireInRange("protectedBytes", protectedBytes, 0, packetBytes);
        TransportException.requireInRange("framingBytes", framingBytes, 0, MAX_PACKET_BYTES);
        if ((long) packets * packetBytes > Integer.MAX_VALUE) {
            throw TransportException.badRequest(
                    "packets=" + packets + " of packetBytes=" + packetBytes + " exceed the limit of 2 GiB per path");
        }
    }
}
