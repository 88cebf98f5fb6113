package io.fizeau.transports.arq.nak;

import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes and validates the body of a repair datagram. See {@link ForwardErrorCorrection} for the wire format. */
final class FecCodec {
    static final byte REPAIR = NakProtocol.FIRST_FEC_TYPE;
    static final int REPAIR_BYTES = 8;
    static final int HEADROOM = DatagramHeaderCodec.HEADER_BYTES + REPAIR_BYTES;

    static final int FIRST_SEQUENCE_OFFSET = 0;
    private static final int SEGMENTS_OFFSET = 4;
    private static final int REPAIRS_OFFSET = 5;
    private static final int LENGTH_OFFSET = 6;

    private FecCodec() {}

    /** Returns whether the datagram is a well-formed repair datagram for the given max payload length. */
    static boolean isValid(final DirectBuffer buffer, final int offset, final int length, final int payloadBytes) {
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final int codedLength = length - HEADROOM;
        return DatagramHeaderCodec.type(buffer, offset) == REPAIR
                && codedLength > BlockCode.LENGTH_BYTES
                && codedLength <= BlockCode.LENGTH_BYTES + payloadBytes
                && DatagramHeaderCodec.getUnsignedShort(buffer, bodyOffset + LENGTH_OFFSET) == codedLength
                && segments(buffer, bodyOffset) >= 1
                && segments(buffer, bodyOffset) <= FecOptions.MAX_SEGMENTS
                && repairs(buffer, bodyOffset) >= 1
                && repairs(buffer, bodyOffset) <= FecOptions.MAX_REPAIRS
                && DatagramHeaderCodec.flags(buffer, offset) < repairs(buffer, bodyOffset);
    }

    static void putRepair(
            final UnsafeBuffer buffer,
            final int offset,
            final long first,
            final int segments,
            final int repairs,
            final int codedBytes) {
        buffer.putInt(offset + FIRST_SEQUENCE_OFFSET, (int) first, ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(offset + SEGMENTS_OFFSET, (byte) segments);
        buffer.putByte(offset + REPAIRS_OFFSET, (byte) repairs);
        buffer.putShort(offset + LENGTH_OFFSET, (short) codedBytes, ByteOrder.LITTLE_ENDIAN);
    }

    static int segments(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + SEGMENTS_OFFSET);
    }

    static int repairs(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + REPAIRS_OFFSET);
    }
}
