package io.fizeau.transports.socket;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * The part of the handshake of {@code aeron-udp} that a proxy must know. A client names the port for the server's responses in
 * its CONNECT message, so the proxy replaces it by one of its own, as a NAT does for FTP. Fields are little-endian. Stateless.
 */
public final class AeronConnect {
    /** The transport that sends it. Another user of Aeron has its own handshake. */
    public static final String TRANSPORT = "aeron-udp";

    /** The first eight bytes of a handshake message: "FIZEAU", and version 1. */
    public static final long MAGIC = 0x0001_5541_455a_4946L;

    /** The offset of the message's 32-bit type. */
    public static final int TYPE_OFFSET = 8;

    /** The type of CONNECT. */
    public static final int TYPE = 1;

    /** The offset of the 32-bit port. */
    public static final int PORT_OFFSET = 20;

    /** The length of a handshake message. */
    public static final int MESSAGE_BYTES = 32;

    private static final int MAX_PORT = 65_535;

    private AeronConnect() {}

    /** Returns whether the bytes begin with a valid CONNECT message. Does not allocate. */
    public static boolean isAt(final DirectBuffer bytes, final int offset, final int length) {
        return length >= MESSAGE_BYTES
                && bytes.getLong(offset, ByteOrder.LITTLE_ENDIAN) == MAGIC
                && bytes.getInt(offset + TYPE_OFFSET, ByteOrder.LITTLE_ENDIAN) == TYPE
                && Integer.compareUnsigned(bytes.getInt(offset + PORT_OFFSET, ByteOrder.LITTLE_ENDIAN), MAX_PORT) <= 0;
    }
}
