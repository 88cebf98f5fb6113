package io.fizeau.transports.arq.nak;

import io.fizeau.transports.arq.nak.NakTransport.NakBased;
import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes and validates datagram bodies. STATUS and NAK begin with an {@link AckHeader}; see {@link NakBased} for the
 * wire format.
 */
final class NakCodec {
    static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;
    static final byte STATUS = DatagramHeaderCodec.MIN_PROTOCOL_TYPE + 1;
    static final byte NAK = DatagramHeaderCodec.MIN_PROTOCOL_TYPE + 2;
    static final byte HEARTBEAT = DatagramHeaderCodec.MIN_PROTOCOL_TYPE + 3;

    static final int DATA_BYTES = 6;

    /** The header overhead of a data datagram. */
    static final int OVERHEAD_BYTES = DatagramHeaderCodec.HEADER_BYTES + DATA_BYTES;

    static final int RANGE_BYTES = 8;
    static final int HEARTBEAT_BYTES = 8;

    /** The maximum number of ranges per NAK. */
    static final int MAX_RANGES = 16;

    /** The DATA flag bits that count retransmissions. The count wraps from 7 to 1. */
    static final int RETRANSMISSION_MASK = 0xe0;

    /** The flag bits that encode a retransmission count of 1. */
    static final int FIRST_RETRANSMISSION = 0x20;

    /** The DATA flag bits reserved for FEC. */
    static final int FEC_MASK = 0x1f;

    static final int SEQUENCE_OFFSET = 0;
    static final int END_OFFSET = 0;
    static final int COUNT_OFFSET = 4;
    static final int RANGE_END_OFFSET = 4;
    private static final int LENGTH_OFFSET = 4;

    private NakCodec() {}

    /** Returns whether the datagram's length and flags are consistent with its type. */
    static boolean isValid(final DirectBuffer buffer, final int offset, final int length, final int maxPayloadBytes) {
        final int flags = DatagramHeaderCodec.flags(buffer, offset);
        final int bodyLength = length - DatagramHeaderCodec.HEADER_BYTES;
        return switch (DatagramHeaderCodec.type(buffer, offset)) {
            case DATA ->
                bodyLength > DATA_BYTES
                        && bodyLength - DATA_BYTES <= maxPayloadBytes
                        && DatagramHeaderCodec.getUnsignedShort(
                                        buffer, offset + DatagramHeaderCodec.HEADER_BYTES + LENGTH_OFFSET)
                                == bodyLength - DATA_BYTES;
            case STATUS -> bodyLength == AckHeader.BYTES_WITH_ECHO && flags <= AckHeader.ECHO_FLAG;
            case NAK -> flags >= 1 && flags <= MAX_RANGES && bodyLength == AckHeader.BYTES + flags * RANGE_BYTES;
            case HEARTBEAT -> bodyLength == HEARTBEAT_BYTES;
            default -> false;
        };
    }

    /** Returns the flag bits of the next retransmission. */
    static int nextRetransmissionBits(final int bits) {
        final int nextBits = bits + FIRST_RETRANSMISSION & RETRANSMISSION_MASK;
        return nextBits == 0 ? FIRST_RETRANSMISSION : nextBits;
    }

    static void putSegment(final UnsafeBuffer buffer, final int offset, final long sequence, final int length) {
        buffer.putInt(offset + SEQUENCE_OFFSET, (int) sequence, ByteOrder.LITTLE_ENDIAN);
        buffer.putShort(offset + LENGTH_OFFSET, (short) length, ByteOrder.LITTLE_ENDIAN);
    }

    static void putRange(
            final UnsafeBuffer buffer, final int offset, final int index, final long rangeStart, final long rangeEnd) {
        final int rangeOffset = offset + AckHeader.BYTES + index * RANGE_BYTES;
        buffer.putInt(rangeOffset, (int) rangeStart, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(rangeOffset + RANGE_END_OFFSET, (int) rangeEnd, ByteOrder.LITTLE_ENDIAN);
    }

    static void putHeartbeat(final UnsafeBuffer buffer, final int offset, final long end, final int count) {
        buffer.putInt(offset + END_OFFSET, (int) end, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + COUNT_OFFSET, count, ByteOrder.LITTLE_ENDIAN);
    }
}
