package io.fizeau.transports.arq.nak;

import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes and validates the body of a repair datagram. See {@link ForwardErrorCorrection} for the wire format. */
final class FecCodec {
    static final byte REPAIR = NakProtocol.FIRST_FEC_TYPE;
    static final int REPAIR_BYTES = 8;
    static final int REPAIR_HEADER_BYTES = DatagramHeaderCodec.HEADER_BYTES + REPAIR_BYTES;

    static final int FIRST_SEQUENCE_OFFSET = 0;
    private static final int SEGMENT_COUNT_OFFSET = 4;
    private static final int REPAIR_COUNT_OFFSET = 5;
    private static final int LENGTH_OFFSET = 6;

    private FecCodec() {}

    /** Returns whether the datagram is a well-formed repair datagram for the given max payload length. */
    static boolean isValid(final DirectBuffer buffer, final int offset, final int length, final int maxPayloadBytes) {
        final int bodyOffset = offset + DatagramHeaderCodec.HEADER_BYTES;
        final int codedLength = length - REPAIR_HEADER_BYTES;
        return DatagramHeaderCodec.type(buffer, offset) == REPAIR
                && codedLength > BlockCode.LENGTH_BYTES
                && codedLength <= BlockCode.LENGTH_BYTES + maxPayloadBytes
                && DatagramHeaderCodec.getUnsignedShort(buffer, bodyOffset + LENGTH_OFFSET) == codedLength
                && segmentCount(buffer, bodyOffset) >= 1
                && segmentCount(buffer, bodyOffset) <= FecOptions.MAX_SEGMENTS
                && repairCount(buffer, bodyOffset) >= 1
                && repairCount(buffer, bodyOffset) <= FecOptions.MAX_REPAIRS
                && DatagramHeaderCodec.flags(buffer, offset) < repairCount(buffer, bodyOffset);
    }

    static void putRepair(
            final UnsafeBuffer buffer,
            final int offset,
            final long firstSequence,
            final int segmentCount,
            final int repairCount,
            final int codedBytes) {
        buffer.putInt(offset + FIRST_SEQUENCE_OFFSET, (int) firstSequence, ByteOrder.LITTLE_ENDIAN);
        buffer.putByte(offset + SEGMENT_COUNT_OFFSET, (byte) segmentCount);
        buffer.putByte(offset + REPAIR_COUNT_OFFSET, (byte) repairCount);
        buffer.putShort(offset + LENGTH_OFFSET, (short) codedBytes, ByteOrder.LITTLE_ENDIAN);
    }

    static int segmentCount(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + SEGMENT_COUNT_OFFSET);
    }

    static int repairCount(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + REPAIR_COUNT_OFFSET);
    }
}
