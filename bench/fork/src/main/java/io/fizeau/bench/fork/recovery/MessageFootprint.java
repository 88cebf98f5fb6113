package io.fizeau.bench.fork.recovery;

import io.fizeau.transports.link.LinkPacket;
import io.fizeau.transports.link.impair.PlantedLoss;
import java.util.List;

/**
 * The packets that a transport sends for one message. They are observed on the link, so no packet is ever parsed. Immutable.
 *
 * @param dataBytes the length from which a packet counts as data: halfway between a data packet and its headers.
 * @param packets the number of packets.
 * @param hasShortFragment whether the last of them is shorter than {@code dataBytes}.
 * @param headerBytes the bytes of each packet that are not the message's.
 */
record MessageFootprint(int messageBytes, int dataBytes, int packets, boolean hasShortFragment, int headerBytes) {
    /** A packet that would need larger headers is no fragment, but a repair packet or a retransmission. */
    static final int MAX_HEADER_BYTES = 128;

    /** QUIC's minimum datagram size. A shorter packet that is long enough for its message has no second fragment. */
    static final int MIN_FULL_PACKET_BYTES = 1200;

    /** By how much the fragments of full size may differ. */
    private static final int FRAGMENT_SLACK_BYTES = 16;

    /**
     * Derives the footprint from the packets between the send of a single message and its response.
     *
     * @param observed at least one packet; there may also be acknowledgements.
     * @param maxGapNs the longest time between two fragments that are sent together.
     */
    static MessageFootprint of(final int messageBytes, final List<LinkPacket> observed, final long maxGapNs) {
        final int longestBytes =
                observed.stream().mapToInt(LinkPacket::lengthBytes).max().orElseThrow();
        final int dataBytes = longestBytes - Math.min(messageBytes, longestBytes) / 2;
        int packets = 0;
        int totalBytes = 0;
        int lastIndex = 0;
        for (int i = 0; i < observed.size(); i++) {
            final int length = observed.get(i).lengthBytes();
            if (length >= dataBytes && (packets == 0 || fits(totalBytes + length, packets + 1, messageBytes))) {
                packets++;
                totalBytes += length;
                lastIndex = i;
            }
        }
        final LinkPacket last = observed.get(lastIndex);
        final boolean mayContinue = last.lengthBytes() >= longestBytes - FRAGMENT_SLACK_BYTES
                && (last.lengthBytes() >= MIN_FULL_PACKET_BYTES || last.lengthBytes() < messageBytes)
                && lastIndex + 1 < observed.size();
        final LinkPacket next = mayContinue ? observed.get(lastIndex + 1) : last;
        final boolean hasShortFragment = next.lengthBytes() < dataBytes
                && next.timeNs() - last.timeNs() <= maxGapNs
                && fits(totalBytes + next.lengthBytes(), packets + 1, messageBytes);
        if (hasShortFragment) {
            packets++;
            totalBytes += next.lengthBytes();
        }
        return new MessageFootprint(
                messageBytes, dataBytes, packets, hasShortFragment, Math.max(0, totalBytes - messageBytes) / packets);
    }

    private static boolean fits(final int totalBytes, final int packets, final int messageBytes) {
        return totalBytes <= messageBytes + packets * MAX_HEADER_BYTES;
    }

    /** Returns the number of messages that have at least the given number of packets. */
    int messagesFor(final int packetCount) {
        return (packetCount + packets - 1) / packets;
    }

    /** Returns the loss that begins with the first message from {@code startNs} on. */
    PlantedLoss loss(final LossPattern pattern, final int packetCount, final long startNs) {
        if (pattern != LossPattern.TAIL) {
            return new PlantedLoss(startNs, dataBytes, dataBytes, 0, packetCount, pattern == LossPattern.REORDER);
        }
        final int followingBytes = hasShortFragment ? 0 : dataBytes;
        final int skippedPackets = messagesFor(packetCount) * packets - packetCount;
        return new PlantedLoss(startNs, dataBytes, followingBytes, skippedPackets, packetCount, false);
    }

    /** Returns the length of a packet without its headers; about 0 for an acknowledgement. */
    int payloadBytes(final LinkPacket packet) {
        return Math.max(0, packet.lengthBytes() - headerBytes);
    }
}
