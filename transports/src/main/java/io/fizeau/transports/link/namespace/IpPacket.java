package io.fizeau.transports.link.namespace;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Accessors of an IPv4 packet at offset 0 of a buffer (RFC 791). Stateless and allocation-free. */
final class IpPacket {
    static final int MIN_HEADER_BYTES = 20;

    private static final int TCP = 6;
    private static final int UDP = 17;
    private static final int FRAGMENT_OFFSET = 6;
    private static final int FRAGMENT_MASK = 0x1fff;
    private static final int PROTOCOL_OFFSET = 9;
    private static final int CHECKSUM_OFFSET = 10;
    private static final int SOURCE_OFFSET = 12;
    private static final int DESTINATION_OFFSET = 16;
    private static final int UDP_CHECKSUM_OFFSET = 6;
    private static final int UDP_HEADER_BYTES = 8;
    private static final int TCP_DATA_OFFSET = 12;
    private static final int TCP_CHECKSUM_OFFSET = 16;
    private static final int WORD_MASK = 0xffff;

    private IpPacket() {}

    static boolean isTcpOrUdp(final DirectBuffer packet, final int length) {
        return length >= MIN_HEADER_BYTES
                && packet.getByte(0) >>> 4 == 4
                && (packet.getByte(PROTOCOL_OFFSET) == TCP || packet.getByte(PROTOCOL_OFFSET) == UDP);
    }

    /** Returns whether the packet has a UDP header, which only the first fragment of a datagram does. */
    static boolean startsDatagram(final DirectBuffer packet) {
        return packet.getByte(PROTOCOL_OFFSET) == UDP && isFirstFragment(packet);
    }

    /** Returns whether the packet has a TCP header. */
    static boolean startsSegment(final DirectBuffer packet) {
        return packet.getByte(PROTOCOL_OFFSET) == TCP && isFirstFragment(packet);
    }

    static int source(final DirectBuffer packet) {
        return packet.getInt(SOURCE_OFFSET, ByteOrder.BIG_ENDIAN);
    }

    static int destination(final DirectBuffer packet) {
        return packet.getInt(DESTINATION_OFFSET, ByteOrder.BIG_ENDIAN);
    }

    static boolean isMulticast(final DirectBuffer packet) {
        return destination(packet) >>> 28 == 0xe;
    }

    /** Returns the length of the IP header and the TCP or UDP header. */
    static int payloadOffset(final DirectBuffer packet) {
        final int headerBytes = headerBytes(packet);
        if (!isFirstFragment(packet)) {
            return headerBytes;
        }
        return headerBytes
                + (startsDatagram(packet)
                        ? UDP_HEADER_BYTES
                        : (packet.getByte(headerBytes + TCP_DATA_OFFSET) >> 4 & 0xf) * Integer.BYTES);
    }

    /** Replaces both addresses. The checksums are updated and not recomputed, so a corrupted packet stays detectable. */
    static void setAddresses(final MutableDirectBuffer packet, final int source, final int destination) {
        final int change =
                wordSum(~source(packet)) + wordSum(~destination(packet)) + wordSum(source) + wordSum(destination);
        packet.putInt(SOURCE_OFFSET, source, ByteOrder.BIG_ENDIAN);
        packet.putInt(DESTINATION_OFFSET, destination, ByteOrder.BIG_ENDIAN);
        updateChecksum(packet, CHECKSUM_OFFSET, change);
        if (isFirstFragment(packet)) {
            updateChecksum(
                    packet,
                    headerBytes(packet) + (startsDatagram(packet) ? UDP_CHECKSUM_OFFSET : TCP_CHECKSUM_OFFSET),
                    change);
        }
    }

    /** RFC 1624, equation 3. UDP reserves 0 for a missing checksum, so its other representation is written. */
    private static void updateChecksum(final MutableDirectBuffer packet, final int offset, final int change) {
        final int sum = wordSum(wordSum((~packet.getShort(offset, ByteOrder.BIG_ENDIAN) & WORD_MASK) + change));
        packet.putShort(offset, (short) (sum == WORD_MASK ? WORD_MASK : ~sum), ByteOrder.BIG_ENDIAN);
    }

    private static int wordSum(final int value) {
        return (value >>> Short.SIZE) + (value & WORD_MASK);
    }

    static int headerBytes(final DirectBuffer packet) {
        return (packet.getByte(0) & 0xf) * Integer.BYTES;
    }

    private static boolean isFirstFragment(final DirectBuffer packet) {
        return (packet.getShort(FRAGMENT_OFFSET, ByteOrder.BIG_ENDIAN) & FRAGMENT_MASK) == 0;
    }
}
