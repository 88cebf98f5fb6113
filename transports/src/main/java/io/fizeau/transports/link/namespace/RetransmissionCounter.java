package io.fizeau.transports.link.namespace;

import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Counts the packets in which a TCP or Aeron sender repeats data. Their own counters mean something else: the kernel's includes SYNs,
 * FINs and the receivers' segments, and Aeron's driver counts one retransmission per NAK, however many datagrams and MDC destinations
 * that takes. The count is meaningless for other protocols. Not thread-safe.
 */
final class RetransmissionCounter {
    private static final long UNKNOWN = Long.MIN_VALUE;
    private static final int TCP_SEQUENCE_OFFSET = 4;
    private static final int TCP_FLAGS_OFFSET = 13;
    private static final int TCP_SYN = 0x02;

    /** Bounds the memory that closed streams take. */
    private static final int MAX_STREAMS = 1024;

    /** The position of the newest data, by destination and TCP's ports or Aeron's session ID. Positions wrap around. */
    private final Long2LongHashMap positions = new Long2LongHashMap(UNKNOWN);

    private long count;

    void onPacket(final DirectBuffer packet, final int length) {
        if (IpPacket.startsSegment(packet)) {
            onSegment(packet, length);
        } else if (IpPacket.startsDatagram(packet)) {
            onDatagram(packet, length);
        }
    }

    private void onSegment(final DirectBuffer packet, final int length) {
        final int header = IpPacket.headerBytes(packet);
        final long stream = pack(IpPacket.destination(packet), field(packet, header));
        if ((packet.getByte(header + TCP_FLAGS_OFFSET) & TCP_SYN) != 0) {
            positions.remove(stream);
        } else if (length > IpPacket.payloadOffset(packet)) {
            // The low word keeps the position from being UNKNOWN.
            onData(stream, pack(packet.getInt(header + TCP_SEQUENCE_OFFSET, ByteOrder.BIG_ENDIAN), 1));
        }
    }

    private void onDatagram(final DirectBuffer packet, final int length) {
        final int frame = IpPacket.payloadOffset(packet);
        if (length - frame <= DataHeaderFlyweight.HEADER_LENGTH
                || packet.getShort(frame + DataHeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN)
                        != DataHeaderFlyweight.HDR_TYPE_DATA) {
            return;
        }
        final long stream =
                pack(IpPacket.destination(packet), field(packet, frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET));
        final long position = pack(
                field(packet, frame + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET),
                field(packet, frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET));
        onData(stream, position);
    }

    private void onData(final long stream, final long position) {
        final long newest = positions.get(stream);
        if (newest != UNKNOWN && position - newest <= 0) {
            count++;
        } else if (position != UNKNOWN) {
            if (positions.size() == MAX_STREAMS) {
                positions.clear();
            }
            positions.put(stream, position);
        }
    }

    long count() {
        return count;
    }

    private static int field(final DirectBuffer packet, final int offset) {
        return packet.getInt(offset, ByteOrder.LITTLE_ENDIAN);
    }

    private static long pack(final int high, final int low) {
        return (long) high << Integer.SIZE | Integer.toUnsignedLong(low);
    }
}
