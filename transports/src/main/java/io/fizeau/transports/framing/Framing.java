package io.fizeau.transports.framing;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * The length-prefixed wire format. The client sends a connection preface once, then both sides send frames:
 *
 * <pre>{@code
 *  preface, 8 bytes:       'F' 'I' 'Z'  version (1 byte)   maximum message length (4 bytes, little-endian)
 *  frame:                  message length (4 bytes, little-endian, 0 to the maximum)   payload
 * }</pre>
 *
 * <p>The preface lets a server reject an invalid peer (a port scanner, a browser, a misconfigured client) by its first
 * bytes, even if they look like a valid length. The preface has no per-message cost. Both sides must use the same
 * maximum message length. Little-endian is the native byte order, so reading the length takes a single load.
 */
public final class Framing {
    /** The size of the length prefix. */
    public static final int HEADER_BYTES = Integer.BYTES;

    /** The length of the connection preface, which only the client sends. */
    public static final int PREFACE_BYTES = 8;

    /** The upper limit of the configurable message length, well within the capacity of a frame buffer. */
    public static final int MAX_MESSAGE_BYTES = 256 << 20;

    private static final byte VERSION = 1;

    private Framing() {}

    /** Returns the connection preface for the given max message length. */
    public static byte[] preface(final int maxMessageBytes) {
        return ByteBuffer.allocate(PREFACE_BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put((byte) 'F')
                .put((byte) 'I')
                .put((byte) 'Z')
                .put(VERSION)
                .putInt(maxMessageBytes)
                .array();
    }

    /**
     * Compares a peer's first bytes with the expected preface, and consumes them if they are
     * {@link PrefaceStatus#VALID}.
     */
    public static PrefaceStatus checkPreface(final ReceiveBuffer received, final byte[] expected) {
        final int comparedBytes = Math.min(received.available(), expected.length);
        for (int i = 0; i < comparedBytes; i++) {
            if (received.peek(i) != expected[i]) {
                return PrefaceStatus.INVALID;
            }
        }
        if (comparedBytes < expected.length) {
            return PrefaceStatus.INCOMPLETE;
        }
        received.skip(expected.length);
        return PrefaceStatus.VALID;
    }
}
