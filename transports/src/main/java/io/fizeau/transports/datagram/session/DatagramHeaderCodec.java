package io.fizeau.transports.datagram.session;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Codec for the common datagram header. All integers are little-endian.
 *
 * <table>
 * <caption>Header, 16 bytes</caption>
 * <tr><th>offset</th><th>bytes</th><th>field</th></tr>
 * <tr><td>0</td><td>1</td><td>{@link #MAGIC}</td></tr>
 * <tr><td>1</td><td>1</td><td>ID of the reliability protocol</td></tr>
 * <tr><td>2</td><td>1</td><td>type</td></tr>
 * <tr><td>3</td><td>1</td><td>type-specific flags or value</td></tr>
 * <tr><td>4</td><td>4</td><td>CRC-32C over bytes 0 to 3 and 8 to the end (Castagnoli, RFC 9260 appendix A)</td></tr>
 * <tr><td>8</td><td>8</td><td>connection ID, chosen at random by the client</td></tr>
 * </table>
 *
 * <p>Not thread-safe, because it holds the checksum state. Allocation-free.
 */
public final class DatagramHeaderCodec {
    /** The first byte of every datagram. */
    public static final byte MAGIC = (byte) 0xF2;

    /** The header length. */
    public static final int HEADER_BYTES = 16;

    /** Client to server: requests a connection, with or without a cookie. */
    public static final byte OPEN = 1;

    /** Server to client: asks the client to repeat the OPEN with the enclosed cookie. The server keeps no state. */
    public static final byte CHALLENGE = 2;

    /** Server to client: the connection is accepted. */
    public static final byte ACCEPT = 3;

    /** Server to client: the options do not match, or the server is at capacity. */
    public static final byte REFUSE = 4;

    /** Either direction: graceful close. */
    public static final byte CLOSE = 5;

    /** Either direction: the connection ID is unknown. */
    public static final byte RESET = 6;

    /** Either direction: keep-alive probe. */
    public static final byte PING = 7;

    /** Either direction: response to a PING. */
    public static final byte PONG = 8;

    /** The first type reserved for the reliability protocol. */
    public static final byte MIN_PROTOCOL_TYPE = 16;

    private static final int PROTOCOL_OFFSET = 1;
    private static final int TYPE_OFFSET = 2;
    private static final int FLAGS_OFFSET = 3;
    private static final int CRC_OFFSET = 4;
    private static final int CONNECTION_ID_OFFSET = 8;

    private final CRC32C crc = new CRC32C();

    /** The result of validating a received datagram. */
    public enum DatagramValidity {
        /** The datagram is intact and belongs to the expected protocol. */
        VALID,
        /** Shorter than a header. */
        TRUNCATED,
        /** Wrong magic byte or protocol ID. */
        FOREIGN,
        /** Checksum mismatch. */
        CORRUPT
    }

    /** Creates a codec. */
    public DatagramHeaderCodec() {}

    /**
     * Writes the header and checksum in front of an already written body.
     *
     * @param offset the offset of the header.
     * @param length the length of header and body.
     */
    public void writeHeader(
            final DatagramBuffer buffer,
            final int offset,
            final int length,
            final byte protocolId,
            final byte type,
            final int flags,
            final long connectionId) {
        final UnsafeBuffer view = buffer.view();
        view.putByte(offset, MAGIC);
        view.putByte(offset + PROTOCOL_OFFSET, protocolId);
        view.putByte(offset + TYPE_OFFSET, type);
        view.putByte(offset + FLAGS_OFFSET, (byte) flags);
        view.putLong(offset + CONNECTION_ID_OFFSET, connectionId, ByteOrder.LITTLE_ENDIAN);
        view.putInt(offset + CRC_OFFSET, checksum(buffer, offset, length), ByteOrder.LITTLE_ENDIAN);
    }

    /** Validates the length, magic byte, protocol ID and checksum of a received datagram. */
    public DatagramValidity validate(
            final DatagramBuffer buffer, final int offset, final int length, final byte protocolId) {
        if (length < HEADER_BYTES) {
            return DatagramValidity.TRUNCATED;
        }
        final UnsafeBuffer view = buffer.view();
        if (view.getByte(offset) != MAGIC || view.getByte(offset + PROTOCOL_OFFSET) != protocolId) {
            return DatagramValidity.FOREIGN;
        }
        return view.getInt(offset + CRC_OFFSET, ByteOrder.LITTLE_ENDIAN) == checksum(buffer, offset, length)
                ? DatagramValidity.VALID
                : DatagramValidity.CORRUPT;
    }

    /** Returns the type of the datagram at the offset. */
    public static byte type(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + TYPE_OFFSET);
    }

    /** Returns the flags of the datagram at the offset, 0 to 255. */
    public static int flags(final DirectBuffer buffer, final int offset) {
        return buffer.getByte(offset + FLAGS_OFFSET) & 0xff;
    }

    /** Returns the connection ID of the datagram at the offset. */
    public static long connectionId(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + CONNECTION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Reads an unsigned little-endian 16-bit value. */
    public static int getUnsignedShort(final DirectBuffer buffer, final int index) {
        return buffer.getShort(index, ByteOrder.LITTLE_ENDIAN) & 0xffff;
    }

    private int checksum(final DatagramBuffer buffer, final int offset, final int length) {
        final ByteBuffer bytes = buffer.byteBuffer();
        crc.reset();
        crc.update(bytes.limit(offset + CRC_OFFSET).position(offset));
        crc.update(bytes.limit(offset + length).position(offset + CONNECTION_ID_OFFSET));
        return (int) crc.getValue();
    }
}
