package io.fizeau.transports.link.namespace;

import io.aeron.protocol.DataHeaderFlyweight;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;

/**
 * Counts the datagrams in which Aeron sends data again. Its driver counts one retransmission per NAK, however many datagrams and
 * MDC destinations that takes. The count is meaningless for other protocols. Not thread-safe.
 */
final class AeronRetransmissions {
    private static final long UNKNOWN = Long.MIN_VALUE;

    /** Bounds the memory if another protocol's datagrams look like frames of ever new sessions. */
    private static final int MAX_STREAMS = 1024;

    /** The term ID and the term offset of the newest frame, by destination and session ID. */
    private final Long2LongHashMap positions = new Long2LongHashMap(UNKNOWN);

    private long count;

    void onPacket(final DirectBuffer packet, final int length) {
        final int frame = IpPacket.payloadOffset(packet);
        if (!IpPacket.startsDatagram(packet)
                || length - frame <= DataHeaderFlyweight.HEADER_LENGTH
                || packet.getShort(frame + DataHeaderFlyweight.TYPE_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN)
                        != DataHeaderFlyweight.HDR_TYPE_DATA) {
            return;
        }
        final long stream =
                pack(IpPacket.destination(packet), field(packet, frame + DataHeaderFlyweight.SESSION_ID_FIELD_OFFSET));
        final long position = pack(
                field(packet, frame + DataHeaderFlyweight.TERM_ID_FIELD_OFFSET),
                field(packet, frame + DataHeaderFlyweight.TERM_OFFSET_FIELD_OFFSET));
        final long newest = positions.get(stream);
        if (newest != UNKNOWN && position - newest <= 0) {
            count++;
        } else if (position != UNKNOWN && positions.size() < MAX_STREAMS) {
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
