package io.fizeau.transports.arq.cumulative;

import io.fizeau.transports.arq.cumulative.GoBackNTransport.GoBackN;
import io.fizeau.transports.arq.stream.AckHeader;
import io.fizeau.transports.datagram.session.DatagramHeaderCodec;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes and validates the datagram bodies of the cumulative-ACK protocols. Each begins with an {@link AckHeader}.
 * See {@link GoBackN} for the wire format.
 */
final class CumulativeCodec {
    static final byte DATA = DatagramHeaderCodec.MIN_PROTOCOL_TYPE;
    static final byte ACK = DatagramHeaderCodec.MIN_PROTOCOL_TYPE + 1;
    static final byte PROBE = DatagramHeaderCodec.MIN_PROTOCOL_TYPE + 2;

    static final int DATA_BYTES = 24;

    /** The header overhead of a data datagram. */
    static final int OVERHEAD_BYTES = DatagramHeaderCodec.HEADER_BYTES + DATA_BYTES;

    private static final int LENGTH_OFFSET = 14;
    static final int SEQUENCE_OFFSET = 16;
    static final int TRANSMISSION_ID_OFFSET = 20;

    private CumulativeCodec() {}

    /** Returns whether the datagram's length is consistent with its type and its length field. */
    static boolean isValid(final DirectBuffer buffer, final int offset, final int length, final int maxPayloadBytes) {
        final int payloadLength = length - OVERHEAD_BYTES;
        return switch (DatagramHeaderCodec.type(buffer, offset)) {
            case DATA ->
                payloadLength > 0
                        && payloadLength <= maxPayloadBytes
                        && DatagramHeaderCodec.getUnsignedShort(
                                        buffer, offset + DatagramHeaderCodec.HEADER_BYTES + LENGTH_OFFSET)
                                == payloadLength;
            case ACK, PROBE -> length == DatagramHeaderCodec.HEADER_BYTES + AckHeader.BYTES_WITH_ECHO;
            default -> false;
        };
    }

    static void putSegment(
            final UnsafeBuffer buffer,
            final int offset,
            final long sequence,
            final int length,
            final int transmissionId) {
        buffer.putShort(offset + LENGTH_OFFSET, (short) length, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + SEQUENCE_OFFSET, (int) sequence, ByteOrder.LITTLE_ENDIAN);
        buffer.putInt(offset + TRANSMISSION_ID_OFFSET, transmissionId, ByteOrder.LITTLE_ENDIAN);
    }
}
